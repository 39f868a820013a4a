/** The demo's committee, and what the server knows of its progress. */
import { simpleDiffString } from 'lib0/diff'
import * as Y from 'yjs'
import { NEW_ANNEX } from '#shared/plan/blocks/block.ts'
import { BlockId, type PlanId } from '#shared/plan/ids.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import { makeReader, readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/lines.ts'
import { PRESETS } from '#shared/record/adoption/presets.ts'
import { quorumOf } from '#shared/record/adoption/rule.ts'
import { listThreads } from '#shared/record/threads.ts'
import { isAdopted, OPERATOR } from '#shared/record/visibility.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import type { Operation } from '#shared/writing/operations.ts'
import { write } from '#shared/writing/write.ts'
import type { Deps } from '../../features/deps.ts'
import { runExportJob } from '../../features/export/exportJob.ts'
import { loadPlan } from '../../features/export/loadPlan.ts'
import { builtIn } from './sample/builtIn.ts'
import { playScript, sampleYear } from './sample/sample.ts'
import type { DemoScript } from './sample/script.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import { randomId } from '../../store/secrets.ts'
import type { Seat } from './device.ts'
import { type DemoLanguage, DEMO_WORDS } from './words.ts'

const englishText = (year: number): string => `Oakfield School Staff Association Plan ${year}
1. Purpose
We start with what staff raise most: workload, wellbeing and somewhere to take a break.
2. Goals
(1) Refurbish 2 staff rooms by 30 June, led by David Okafor.
(2) Train 6 mentors by 31 October, led by Priya Shah.
(3) Recruit at least 20 new members by 31 December, led by Owen Price.
3. Schedule
March: Workload survey (Owner: David Okafor)
May: Riverside walk (Owner: Emma Walsh)
September: Welcome lunch for new staff (Owner: Priya Shah)
December: Annual general meeting (Owner: Helen Carter)
`

const english = (year: number): DemoScript => ({
  ...builtIn(year),
  committee: 'Oakfield School Staff Association',
  planned: { rule: { ...PRESETS['votes-cast'].rule, attendance: quorumOf(3) } },
  names: {
    林晓岚: 'Helen Carter',
    周明远: 'David Okafor',
    许文静: 'Priya Shah',
    高子衡: 'Owen Price',
    唐雨桐: 'Emma Walsh',
    何书宁: 'Ruth Bennett',
    宋嘉禾: 'Martin Reid',
    叶知秋: 'Alice Morgan',
  },
  content: readSource(englishText(year), () => BlockId.parse(randomId())),
})

/** Gives the goals their budgets, as the table would, and prints the table after the text. */
function withBudgets({ front, blocks }: PlanContent, budgets: readonly string[]): PlanContent {
  const text = { front: { ...front, fields: 'annex' as const, ...NEW_ANNEX }, blocks }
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

/** `goals` are those that the plan began with. The chair has the first seat. */
export type Scene = { language: DemoLanguage; plan: PlanId; seats: Seat[]; goals: BlockId[] }

/** Founds a committee with a draft, and signs in its chair and its first member. */
export async function createScene({ store, plugins, now }: Deps, language: DemoLanguage): Promise<Scene> {
  const script = (language === 'en' ? english : builtIn)(sampleYear('draft', new Date(now())))
  const content = withBudgets(script.content, DEMO_WORDS[language].budgets)
  const { committee, plan } = await playScript({ store, plugins, now }, 'draft', {
    ...script,
    content,
    planned: { ...script.planned, method: 'held' },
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
  return { language, plan, seats, goals: typed.goals.map(({ block }) => block) }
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

export type DemoClash = { theirsBy: string; theirs: string; oursBy: string; ours: string; plain: string }
export type DemoProgress = {
  hasGoal: boolean
  hasComment: boolean
  hasOpenComment: boolean
  clash: DemoClash | null
  hasChosen: boolean
  isVoting: boolean
  /** The adopted plan's HTML file. */
  paper: string | null
}

async function exportPaper({ store, now }: Deps, id: PlanId): Promise<string> {
  const plan = await loadPlan(store, id, OPERATOR)
  const file = await runExportJob({ plan, request: { format: 'html' }, now: now() })
  if (typeof file === 'string') throw new Error(`the paper was refused: ${file}`)
  return new TextDecoder().decode(file.bytes)
}

export async function readProgress(deps: Deps, { plan, goals }: Scene): Promise<DemoProgress> {
  const { store } = deps
  const { front, blocks } = await store.texts.read(plan, undefined, (doc) => blocksOfDoc(doc))
  const { stage, threads, conflicts, decidedConflicts } = await readRecordState(store, plan)
  const comments = listThreads(threads)
  const [open] = conflicts.values()
  const clash = open && {
    theirsBy: (await Promise.all(open.theirsBy.map((user) => store.members.nameOf(user)))).join(', '),
    theirs: open.theirs,
    oursBy: await store.members.nameOf(open.oursBy),
    ours: open.ours,
    plain: mergeWithPlainYjs(open.base, [open.theirs, open.ours]),
  }
  return {
    hasGoal: readPlan(front, blocks).goals.some(
      ({ block, value }) => !goals.includes(block) && value !== null,
    ),
    hasComment: comments.length > 0,
    hasOpenComment: comments.some(({ resolved }) => !resolved),
    clash: clash ?? null,
    hasChosen: open === undefined && decidedConflicts.size > 0,
    isVoting: stage === 'ballot',
    paper: isAdopted(stage) ? await exportPaper(deps, plan) : null,
  }
}
