/** Drafts in which a member has made random decisions and edits, with the code of a release. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as Y from 'yjs'
import { BlockId } from '#shared/plan/ids.ts'
import type { ChangedWords } from '#shared/writing/fields/rewrite.ts'
import type { Operation, RowRef } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { Random } from '../../simulation/world/random.ts'
import type { Code } from './code.ts'
import { factsOf } from './facts.ts'

export type PlanFile = { name: string; source: string }

/** `update` is the Yjs state in base64, and `facts` are what the release showed of it. */
export type Draft = { plan: string; seed: number; edits: Operation[]; update: string; facts: string[] }

const MAX_EDITS = 8

export const plansIn = (folder: string): PlanFile[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.txt'))
    .toSorted()
    .map((name) => ({ name, source: readFileSync(join(folder, name), 'utf8') }))

function anyValues(random: Random, isEnglish: boolean): Record<'what' | 'owners' | 'due' | 'budget', string> {
  const amount = (2 + random.below(90)) * 50
  return {
    what: random.pick(isEnglish ? ['Quiz night', 'Repair the gate'] : ['举办棋类比赛', '整修阅览室']),
    owners: random.pick(isEnglish ? ['Noor Ali', 'Sam Reed'] : ['孙梅', '何建军']),
    due: random.pick(isEnglish ? ['April', 'October'] : ['4月', '10月']),
    budget: isEnglish ? `£${amount}` : `${amount}元`,
  }
}

/** Prose and sums are chosen more often than a schedule's items, because versions differ most in reading them. */
function anyOperation(code: Code, { plan, text }: ReadText, random: Random, id: BlockId): Operation {
  const { rows, costs } = code.taskTableOf(plan, text.blocks)
  const { what, owners, due, budget } = anyValues(random, plan.lang === 'en')
  const costRows = [...Map.groupBy(costs, ({ block }) => block)].flatMap(([block, own]) =>
    own.map((_, index): RowRef => ({ block, kind: 'cost', index })),
  )
  const choices: Operation[] = [
    { type: 'add', id, kind: random.pick(['goal', 'monthlyItem']), changes: { what, due, budget } },
    { type: 'add', id, kind: 'cost', changes: { what, budget } },
    random.pick<Operation>([
      { type: 'budget', words: budget },
      { type: 'costsInclude', entries: random.pick([true, false]) },
    ]),
  ]
  for (const group of [rows, rows.filter(({ entry }) => entry.source === 'prose'), costRows]) {
    if (group.length === 0) continue
    const { block, kind, index } = random.pick<RowRef>(group)
    const entry = { block, kind, index }
    choices.push(
      { type: 'drop', entry },
      { type: random.pick(['drop', 'delete']), entry },
      { type: 'kind', of: entry, kind: random.pick(['goal', 'monthlyItem', 'cost']) },
      { type: 'set', entry, changes: { budget } },
      { type: 'set', entry, changes: random.pick<ChangedWords>([{ what }, { owners }, { due }]) },
    )
  }
  for (const sums of [costs, plan.budget?.leftOut ?? [], plan.budget?.subtotals ?? []]) {
    if (sums.length === 0) continue
    const { block, start } = random.pick(sums)
    choices.push({
      type: 'sum',
      sum: { block, start },
      as: random.pick(['cost', 'stated', 'subtotal', 'leftOut']),
    })
  }
  return random.pick(choices)
}

export function docOfUpdate(update: string, client = 1): Y.Doc {
  const doc = new Y.Doc()
  Y.applyUpdate(doc, Buffer.from(update, 'base64'))
  doc.clientID = client
  return doc
}

export const updateOf = (doc: Y.Doc): string => Buffer.from(Y.encodeStateAsUpdate(doc)).toString('base64')

export function idsFrom(prefix: string): () => BlockId {
  let count = 0
  return () => BlockId.parse(`${prefix}${count++}`)
}

/** Returns the edits that were not refused. */
export function editAtRandom(
  code: Code,
  doc: Y.Doc,
  random: Random,
  newId: () => BlockId,
  most = MAX_EDITS,
): Operation[] {
  const { reread } = code.readText(code.blocksOfDoc(doc))
  const edits: Operation[] = []
  for (let left = 1 + random.below(most); left > 0; left--) {
    const { front, blocks } = code.blocksOfDoc(doc)
    // An earlier release’s reading has no `front`.
    const text = Object.assign({ front, blocks }, reread(front, blocks))
    const operation = anyOperation(code, text, random, newId())
    const { change, refused } = code.write(text, [operation], newId)
    if (refused.size > 0) continue
    code.applyToDoc(doc, change, newId)
    edits.push(operation)
  }
  return edits
}

/** Consecutive seeds take the plans in turn. */
export function randomDraft(code: Code, plans: readonly PlanFile[], seed: number): Draft {
  const plan = plans[seed % plans.length]
  if (plan === undefined) throw new Error('The folder has no .txt file.')
  const newId = idsFrom('b')
  const doc = new Y.Doc()
  doc.clientID = 1
  const imported = code.blocksOfText(code.documentOf(plan.source), newId)
  code.writeBlocks(doc, imported.front, imported.blocks)
  const edits = editAtRandom(code, doc, new Random(seed), newId)
  const update = updateOf(doc)
  return { plan: plan.name, seed, edits, update, facts: factsOf(code, update) }
}
