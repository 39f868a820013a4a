/** The demo's committee, and what the server knows of its progress. */
import { simpleDiffString } from 'lib0/diff'
import * as Y from 'yjs'
import { BlockId, type PlanId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { makeReader, readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { applyToText } from '#shared/writing/change.ts'
import type { Operation } from '#shared/writing/operations.ts'
import { write } from '#shared/writing/write.ts'
import type { Deps } from '../../features/deps.ts'
import { builtIn } from './sample/builtIn.ts'
import { playScript, sampleYear } from './sample/sample.ts'
import { IN_ENGLISH, type Script } from './sample/script.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import { randomId } from '../../store/secrets.ts'
import type { Seat } from './device.ts'
import { type Language, WORDS } from './words.ts'

const englishText = (year: number): string => `Yunxi School Staff Union Work Plan ${year}
1. Purpose
We start with what staff raise most: rest, health and childcare.
2. Goals
(1) Open 2 lounges for staff by June 30, led by Zhou Mingyuan.
(2) Reach 95% attendance at health checks by October 31, led by Xu Wenjing.
(3) Visit at least 20 families in hardship by December 31, led by Gao Ziheng.
3. Schedule
March: Survey on the lounges
May: Riverside walk
July: Summer day care
September: Health checks
December: Report on the accounts
`

const english = (year: number): Script => ({
  ...builtIn(year),
  ...IN_ENGLISH,
  content: readSource(englishText(year), () => BlockId.parse(randomId())),
  comments: [
    {
      by: '何书宁',
      quote: 'lounges',
      text: 'Please put one on each campus. It is a long walk at noon.',
      answer: 'We will choose one site on each campus.',
    },
    {
      by: '宋嘉禾',
      quote: 'health checks',
      text: 'Form teachers cannot leave on weekdays. Could there be a weekend session?',
      answer: 'We will book a Saturday morning.',
    },
  ],
})

/** Gives the goals their budgets, as the table would, and prints the table after the text. */
function withBudgets({ front, blocks }: PlanContent, budgets: readonly string[]): PlanContent {
  const text = { front: { ...front, fields: 'annex' as const, annexForm: 'compact' as const }, blocks }
  const reading = makeReader()(text.front, blocks)
  const operations = reading.plan.goals.map(({ block }, index): Operation => ({
    type: 'set',
    entry: { block, kind: 'goal', index: 0 },
    changes: { budget: budgets[index] ?? '' },
  }))
  const { change } = write({ ...text, ...reading }, operations, () => BlockId.parse(randomId()))
  const written = applyToText(text, change)
  return { front: written.front, blocks: [...written.blocks] }
}

/** Differs when any budget does. */
const budgetsOf = ({ goals, monthly }: Plan): string =>
  [...goals, ...monthly].flatMap(({ amount }) => amount?.value ?? []).join()

/** `figure` is the last goal's target, and `budgets` are those that the plan began with. */
export type Scene = { language: Language; plan: PlanId; seats: Seat[]; figure: number; budgets: string }

/** Founds a committee in consultation, and signs in its chair and its first member. */
export async function createScene({ store, plugins, now }: Deps, language: Language): Promise<Scene> {
  const script = (language === 'en' ? english : builtIn)(sampleYear('consultation', new Date(now())))
  const content = withBudgets(script.content, WORDS[language].budgets)
  const { committee, plan } = await playScript({ store, plugins, now }, 'consultation', {
    ...script,
    content,
  })
  const typed = readPlan(content.front, content.blocks)
  const goal = typed.goals.at(-1)
  if (typeof goal?.value !== 'number') throw new Error('the sample has no goal with a figure')
  const people = await store.members.list(committee)
  const seats: Seat[] = []
  for (const role of ['chair', 'member']) {
    const person = people.find((one) => one.role === role)
    if (person === undefined) throw new Error(`the sample has no ${role}`)
    const session = await store.sessions.create(person.id, committee, now())
    seats.push({ name: person.name, session, language, block: goal.block })
  }
  return { language, plan, seats, figure: goal.value, budgets: budgetsOf(typed) }
}

/** What Yjs alone makes of concurrent edits of one text, each written as its smallest change, as editor bindings do. */
export function mergeWithPlainYjs(base: string, versions: readonly string[]): string {
  const merged = new Y.Doc()
  merged.getText().insert(0, base)
  const original = Y.encodeStateAsUpdate(merged)
  for (const [writer, version] of versions.entries()) {
    const doc = new Y.Doc()
    Y.applyUpdate(doc, original)
    // Fixed ids order concurrent insertions the same way each time.
    doc.clientID = writer
    const { index, remove, insert } = simpleDiffString(base, version)
    doc.getText().delete(index, remove)
    doc.getText().insert(index, insert)
    Y.applyUpdate(merged, Y.encodeStateAsUpdate(doc))
  }
  return merged.getText().toJSON()
}

export type Clash = { theirsBy: string; theirs: string; oursBy: string; ours: string; plain: string }
export type Progress = {
  paper: RenderedDocument
  hasNewBudget: boolean
  months: Plan['monthly']
  clash: Clash | null
  isResolved: boolean
}

export async function readProgress({ store }: Deps, { plan, budgets }: Scene): Promise<Progress> {
  const { document: paper, plan: typed } = await store.texts.read(plan, undefined, (doc) => renderPlan(doc))
  const { conflicts, decidedConflicts } = await readRecordState(store, plan)
  const open = [...conflicts.values()].find(({ kind }) => kind === 'text')
  const clash = open && {
    theirsBy: (await Promise.all(open.theirsBy.map((user) => store.members.nameOf(user)))).join(', '),
    theirs: open.theirs,
    oursBy: await store.members.nameOf(open.oursBy),
    ours: open.ours,
    plain: mergeWithPlainYjs(open.base, [open.theirs, open.ours]),
  }
  const { goals, monthly } = typed
  // The goals, with their deadlines, are in view already.
  const months = monthly.filter(({ block }) => !goals.some((goal) => goal.block === block))
  return {
    paper,
    hasNewBudget: budgetsOf(typed) !== budgets,
    months,
    clash: clash ?? null,
    isResolved: decidedConflicts.size > 0,
  }
}
