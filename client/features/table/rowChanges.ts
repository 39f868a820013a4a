/** Compares the table with other versions of its text: the base of a private copy, and the other side of a conflict. */
import { useMemo, useSyncExternalStore } from 'react'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import type { Cells } from '#shared/reading/table/cells.ts'
import type { TaskRow } from '#shared/reading/table/table.ts'
import type { OpenConflict } from '#shared/record/conflicts.ts'
import { type Node, ownText } from '#shared/text/merge/node.ts'
import { hasSameCells, matchRows } from '#shared/reading/reader/matchRows.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import type { NotesByRow, RowNotes } from './rowNotes.ts'
import { type PlainRow, rowsByBlock, taskTableOfState, withCosts } from './rows.ts'

export type FrontAndBlocks = { front: Front; blocks: readonly Block[] }

/** `deleted` are rows that only the other version has. */
type RowChanges = { notes: NotesByRow; deleted: readonly PlainRow[] }

const NO_CHANGES: RowChanges = { notes: new Map(), deleted: [] }
const NO_CELLS: Cells = { title: '', target: '', time: '', frequency: '', owners: '', budget: '' }

const tableIn = memoizeWeak(({ front, blocks }: FrontAndBlocks) =>
  taskTableOfState({ plan: readPlan(front, blocks), blocks }),
)

/** `block` is the nearest one that the text still has, if that is known. */
const deletedRow = (key: string, block: BlockId, title: string): PlainRow => ({
  key: `deleted ${key}`,
  block,
  kind: 'monthlyItem',
  index: 0,
  cells: { ...NO_CELLS, title },
  months: [],
  cost: null,
  leftOut: null,
  section: null,
  columns: ['title'],
  isDeleted: true,
})

function suggestedChanges(typed: TypedPlanState, base: FrontAndBlocks): RowChanges {
  const [before, after] = [withCosts(tableIn(base)), withCosts(taskTableOfState(typed))]
  const matches = matchRows(before, after)
  const kept = new Set(matches.values())
  const notes = new Map<string, RowNotes>()
  for (const row of after) {
    const cells = matches.get(row)?.cells ?? NO_CELLS
    if (!hasSameCells(cells, row.cells)) notes.set(row.key, { before: cells })
  }
  const gone = before.filter((row) => !kept.has(row))
  return { notes, deleted: gone.map(({ key, block, cells }) => deletedRow(key, block, cells.title)) }
}

/** One version of a conflict's blocks, read without the rest of the plan. */
function rowsInNodes(front: Front, nodes: readonly Node[]): readonly TaskRow[] {
  const blocks = nodes.flatMap((node): Block[] => {
    const id = BlockId.safeParse(node.attrs['id']).data
    const kind = node.type === 'goal' || node.type === 'monthlyItem' ? node.type : 'paragraph'
    return id === undefined ? [] : [{ id, kind, text: ownText(node) }]
  })
  return tableIn({ front, blocks }).rows
}

/** The titles of the rows that only the later version has, and whether the rows of the conflict's block differ too. */
function contested(front: Front, conflict: OpenConflict): { titles: string[]; isOfBlock: boolean } {
  const { kind, block, theirs, ours, patch } = conflict
  if (kind === 'row' && theirs === '')
    return { titles: [ours.replace(/\s+/gu, ' ').trim()], isOfBlock: false }
  const [present, wanted] = [rowsInNodes(front, patch.from), rowsInNodes(front, patch.to)]
  const matches = matchRows(present, wanted)
  const titles = wanted.filter((row) => !matches.has(row)).map(({ cells }) => cells.title)
  const differs = [...matches].some(
    ([row, own]) => own.block === block && !hasSameCells(row.cells, own.cells),
  )
  // A conflict without blocks in the text is only shown beside its block.
  const isAbsent = patch.from.length === 0 && patch.to.length > 0
  return { titles, isOfBlock: !isAbsent && (titles.length === 0 || differs) }
}

function isInTableOfEntries(typed: TypedPlanState, block: BlockId): boolean {
  const table = typed.blocks.find(({ id }) => id === block)?.cell?.table
  return typed.blocks.some(
    ({ id, cell }) => cell && cell.table === table && rowsByBlock(typed)(id).length > 0,
  )
}

function conflictChanges(typed: TypedPlanState, conflicts: readonly OpenConflict[]): RowChanges {
  const notes = new Map<string, RowNotes>()
  const deleted: PlainRow[] = []
  for (const conflict of conflicts) {
    const { id, block, kind } = conflict
    if (block === null || (kind === 'row' && !isInTableOfEntries(typed, block))) continue
    const { titles, isOfBlock } = contested(typed.front, conflict)
    const own = titles.map((title, at) => deletedRow(`${id} ${at}`, block, title))
    deleted.push(...own)
    for (const { key } of [...own, ...(isOfBlock ? rowsByBlock(typed)(block) : [])])
      notes.set(key, { hasConflict: true })
  }
  return { notes, deleted }
}

/** A private copy has a `base`, and shows its changes from that instead of the plan's conflicts. */
export function useRowChanges(
  typed: TypedPlanState,
  session: PlanSession,
  base: FrontAndBlocks | undefined,
): RowChanges {
  const conflicts = useSyncExternalStore(session.conflicts.subscribe, session.conflicts.get)
  return useMemo(() => {
    if (base) return suggestedChanges(typed, base)
    return conflicts.length === 0 ? NO_CHANGES : conflictChanges(typed, conflicts)
  }, [typed, base, conflicts])
}
