/** Worker jobs that give a plan's parts the short form in which a model reads them. */
import { tableBlocksOf } from '#shared/documents/export/tableBlocks.ts'
import { isBlankValue } from '#shared/plan/fields/fields.ts'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import type { Amount } from '#shared/plan/plan.ts'
import { type KeptBudgets, withYearBudgets } from '#shared/reading/budget/kept.ts'
import { FIELDS_OF } from '#shared/reading/reader/entries.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { withoutStruck } from '#shared/reading/reader/text.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import { type CostRow, costRows } from '#shared/reading/table/costRows.ts'
import { undecidedSums } from '#shared/reading/budget/total.ts'
import { type TaskRow, taskTableOf } from '#shared/reading/table/table.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'
import { type Remark, suggestedText } from '#shared/record/threads.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { suggestedMonths } from '#shared/text/merge/applying/patchText.ts'
import { type StoredPlan, withPatches } from '../../features/export/exportJob.ts'
import { decode, type EncodedText } from '../../store/text/textJobs.ts'

type Source = { encoded: EncodedText; frozen: string | null; kept: KeptBudgets | null }

export function text({ encoded }: Source): object {
  const { front, blocks } = blocksOfDoc(decode(encoded))
  const labels = blockLabels(front, blocks)
  return {
    blocks: blocks.map(({ id, kind, level, cell, text: words, marks = [] }, at) => {
      const struck = marks.flatMap(({ name, from, to }) => (name === 'strike' ? words.slice(from, to) : []))
      return {
        block: id,
        kind,
        level,
        cell: cell && { table: cell.table, row: cell.row, column: cell.column },
        month: labels[at]?.monthHeading.trim() || undefined,
        number: labels[at]?.number.trim() || undefined,
        text: words,
        struck: struck.length > 0 ? struck : undefined,
      }
    }),
  }
}

/** The fields have the names that an operation sets them by. */
function rowOf(row: TaskRow | CostRow): object {
  const { block, kind, index, cells } = row
  const entry = { block, kind, index }
  if (row.kind === 'cost') return { entry, what: cells.title, budget: cells.budget }
  const { status = '' } = row.entry.words ?? {}
  const fields = { ...cells, due: cells.time, status: isBlankValue(status) ? '' : status }
  return {
    entry,
    section: row.section?.heading,
    what: cells.title,
    ...Object.fromEntries(FIELDS_OF[row.kind].map((name) => [name, fields[name]])),
    isInDoubt: row.entry.doubt !== null || undefined,
    isBudgetLeftOut: row.leftOut !== null || undefined,
  }
}

/** A frozen plan keeps the rows and budgets that its files have. */
function tableSource({ encoded, frozen, kept }: Source): Parameters<typeof taskTableOf> {
  if (frozen === null) {
    const { front, blocks } = blocksOfDoc(decode(encoded))
    return [readPlan(front, blocks), withoutStruck(blocks)]
  }
  const parsed = parseFrozen(frozen)
  const plan = withYearBudgets(parsed, kept)
  return [plan, tableBlocksOf(parsed.document, plan)]
}

export function table(source: Source): object {
  const [plan, blocks] = tableSource(source)
  const tasks = taskTableOf(plan, blocks)
  const show = (amount: Amount): string => showAmount(amount, plan.lang)
  return {
    language: plan.lang,
    period: plan.period,
    rows: [...tasks.rows, ...costRows(tasks)].map(rowOf),
    budget: {
      stated: tasks.stated && show(tasks.stated),
      counted: tasks.totals.map(show),
      awaitingDecision: undecidedSums(plan).map((sum) => ({
        block: sum.block,
        quote: sum.quote,
        seems: 'reason' in sum ? sum.reason : 'wrong total',
      })),
      costsAwaitDecision: tasks.combination === 'undecided' || undefined,
    },
  }
}

export function comments(plan: StoredPlan): object {
  const remark = ({ author, text: words }: Remark): object => ({
    author: plan.names.get(author),
    text: words,
  })
  return {
    comments: withPatches(plan).map((thread) => ({
      id: thread.id,
      block: thread.anchor?.block,
      quote: thread.anchor?.quote,
      ...remark(thread),
      suggests: suggestedText(thread) ?? undefined,
      months: suggestedMonths(thread.patch),
      status: thread.accepted ? 'accepted' : thread.resolved ? 'closed' : 'open',
      replies: thread.replies.map(remark),
    })),
  }
}
