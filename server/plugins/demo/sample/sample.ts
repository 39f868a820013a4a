import * as Y from 'yjs'
import { z } from 'zod'
import { monthIndex, monthOf, yearOf } from '#shared/plan/calendar/days.ts'
import { type MonthRange, planRange } from '#shared/plan/calendar/spans.ts'
import { type CommitteeId, type EventId, PlanId } from '#shared/plan/ids.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { PRESETS } from '#shared/record/adoption/presets.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import { anchorOn } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { InviteBody } from '#shared/wire/routes/invites.ts'
import { newFront } from '#shared/writing/import/newFront.ts'
import { localDate } from '../../../lib/localDate.ts'
import type { Session } from '../../../store/people/sessions.ts'
import { randomId } from '../../../store/secrets.ts'
import { createCommittee } from '../../../features/people/founding.ts'
import { acceptInvite, createInvite } from '../../../features/people/invitations.ts'
import { renameMember } from '../../../features/people/renaming.ts'
import { submitEvent } from '../../../features/plans/events.ts'
import type { EventServices } from '../../../features/plans/hookTypes.ts'
import { createStoredPlan, type FirstUpdate } from '../../../features/plans/lifecycle.ts'
import { validateFirst } from '../../../features/plans/planJobs.ts'
import { loadProgress } from '../../year/progress/loadProgress.ts'
import { draftSummaryDoc } from '../../year/progress/summary.ts'
import { builtIn } from './builtIn.ts'
import { ownPlan } from './ownPlan.ts'
import { CHAIR, GUESTS, IN_ENGLISH, type DemoScript } from './script.ts'

export const SampleStage = z.enum(['draft', 'consultation', 'ballot', 'adopted', 'in-force', 'closed'])
type SampleStage = z.infer<typeof SampleStage>

type Services = Omit<EventServices, 'relay'>

type Sample = {
  script: DemoScript
  doc: Y.Doc
  chair: Session
  /** By their names in script.ts. */
  people: Map<string, Session>
  today: Date
  services: Services
  plan: PlanId
}

function required<T>(value: T | null | undefined): T {
  if (value === null || value === undefined) throw new Error('the sample content is inconsistent')
  return value
}

const backdated = ({ services, today }: Sample): Services => ({ ...services, now: () => today.getTime() })

const post = async (sample: Sample, by: Session, body: PlanEventBody): Promise<EventId> =>
  (await submitEvent({ ...backdated(sample), relay: null }, by, sample.plan, { body })).event.id

function docOf({ front, blocks, nodes }: PlanContent): Y.Doc {
  const doc = new Y.Doc()
  writeBlocks(doc, newFront(front, blocks), blocks, nodes)
  return doc
}

function firstUpdate(doc: Y.Doc): FirstUpdate | null {
  const first = validateFirst(Buffer.from(Y.encodeStateAsUpdate(doc)).toString('base64'))
  return first.kind === 'new' ? first : null
}

/** Whether the server would accept it as a new plan. */
export const fitsOnePlan = (content: PlanContent): boolean => firstUpdate(docOf(content)) !== null

async function create(sample: Sample): Promise<void> {
  await createStoredPlan(backdated(sample), sample.chair, sample.plan, required(firstUpdate(sample.doc)))
}

/** Falls back on the first words, for a quote that the text does not hold in one piece. */
function anchorOf(doc: Y.Doc, quote: string): Anchor {
  const text = passagesOfDoc(doc)
  const found = text.passages.findIndex((each) => quote !== '' && each.text.includes(quote))
  const passage = found >= 0 ? found : text.passages.findIndex((each) => each.text.trim() !== '')
  const words = required(text.passages[passage]).text
  const [from, to] =
    found >= 0 ? [words.indexOf(quote), words.indexOf(quote) + quote.length] : [0, words.length]
  return required(anchorOn(text, { from: { passage, offset: from }, to: { passage, offset: to } }))
}

async function consult(sample: Sample, isFinished: boolean): Promise<void> {
  const { doc, chair, people, today } = sample
  const end = new Date(today.getFullYear(), today.getMonth(), today.getDate() + (isFinished ? 1 : 8))
  const date = localDate(new Date(end.getTime() - 1))
  await post(sample, chair, { kind: 'consultation-opened', deadline: { date, closesAt: end.getTime() } })
  for (const [index, { by, quote, text, answer }] of sample.script.comments.entries()) {
    const author = required(people.get(by))
    const thread = await post(sample, author, { kind: 'comment', anchor: anchorOf(doc, quote), text })
    if (!isFinished && index > 0) continue
    await post(sample, chair, {
      kind: 'comments-answered',
      threads: [thread],
      decision: 'accepted',
      text: answer,
    })
  }
}

/** An unfinished vote lacks only the chair's, so that a visitor can complete it. */
async function vote(sample: Sample, isFinished: boolean, meeting: string): Promise<void> {
  const { doc, chair, people, today } = sample
  const members = [...people.values()].filter(({ role }) => role === 'member')
  const roster = [chair, ...members].map(({ user, name }) => ({ id: user, name }))
  const { fingerprint } = freeze(doc)
  const details = {
    place: sample.script.meetings.place,
    presider: chair.name,
    recorder: required(members[0]).name,
  }
  await post(sample, chair, { kind: 'meeting-planned', details })
  const round = await post(sample, chair, {
    kind: 'round-opened',
    fingerprint,
    meeting,
    rule: PRESETS.committee.rule,
    method: 'named',
    eligible: roster.length,
    roster,
    tellers: [],
    opensAt: null,
    closesAt: null,
  })
  for (const voter of isFinished ? [...members, chair] : members) {
    const choice = voter === members.at(-1) ? 'abstain' : 'yes'
    await post(sample, voter, {
      kind: 'vote-cast',
      round,
      fingerprint,
      voter: voter.user,
      choice,
      replaces: null,
    })
  }
  const date = localDate(today)
  if (isFinished)
    await post(sample, chair, { kind: 'round-closed', round, fingerprint, outcome: 'adopted', date })
}

/** The afternoon of that day. The record takes no time before the adoption or from the future. */
const on = (sample: Sample, date: string): Sample => ({
  ...sample,
  today: new Date(
    Math.min(Math.max(Date.parse(`${date}T16:00`), sample.today.getTime()), sample.services.now()),
  ),
})

/** Returns the last day of the plan or of its reports. */
async function reportYear(sample: Sample): Promise<string> {
  const progress = required(await loadProgress(sample.services.store, sample.plan))
  const { budget, reports } = sample.script.year(progress)
  if (budget !== null) await post(sample, sample.chair, { kind: 'budget-set', amount: budget })
  for (const { by, ...content } of reports) {
    const author = required(sample.people.get(by))
    await post(on(sample, content.date), author, {
      kind: 'progress-reported',
      content: { ...content, invented: true },
    })
  }
  return reports.reduce((last, { date }) => (date > last ? date : last), progress.baseline.span.last)
}

async function closeYear(sample: Sample, lastDay: string): Promise<void> {
  const doc = required(await draftSummaryDoc(sample.services.store, sample.plan, 'year-end', lastDay))
  const summary = { ...on(sample, lastDay), doc, plan: PlanId.parse(randomId()) }
  await create(summary)
  await vote(summary, true, sample.script.meetings.summary)
}

/** An adopted plan dates from the start of its period. One that names no year gets the last that is over. */
function adoptionDay({ front, blocks }: PlanContent, now: Date, hasReports: boolean): Date {
  const plan = readPlan(front, blocks)
  const isOver = (range: MonthRange | null) =>
    range && range.to < monthIndex(now.getFullYear(), now.getMonth() + 1)
  const past = [1, 2].map((back) => planRange(plan, now.getFullYear() - back)).find(isOver)
  const range = planRange(plan) ?? (hasReports ? past : null)
  const day = range ? new Date(yearOf(range.from), monthOf(range.from) - 1, 10, 10) : now
  return day < now ? day : now
}

const hasReached = (stage: SampleStage, one: SampleStage): boolean =>
  SampleStage.options.indexOf(stage) >= SampleStage.options.indexOf(one)

/** A whole year of reports needs a year that is over. The first item is in March, so after that it is next year's. */
export const sampleYear = (stage: SampleStage, date: Date): number =>
  date.getFullYear() + (hasReached(stage, 'in-force') ? -1 : date.getMonth() > 2 ? 1 : 0)

type Created = { committee: CommitteeId; plan: PlanId }

/** Adds a committee to the store through the operations that the API uses. */
export async function playScript(
  services: Services,
  stage: SampleStage,
  script: DemoScript,
): Promise<Created> {
  const { store, now } = services
  const reaches = (one: SampleStage): boolean => hasReached(stage, one)
  const date = new Date(now())
  const [plan, doc] = [PlanId.parse(randomId()), docOf(script.content)]
  const today = reaches('adopted') ? adoptionDay(script.content, date, reaches('in-force')) : date

  const signIn = async (secret: string, by?: Session): Promise<Session> => {
    const session = required(await store.sessions.find(secret, now()))
    const name = script.names?.[session.name] ?? session.name
    await renameMember(services, by ?? session, session.user, name)
    return { ...session, name }
  }
  const { committee, user } = await store.transaction(() =>
    createCommittee(store, { committee: script.committee, chair: CHAIR }, now()),
  )
  const chair = await signIn(await store.sessions.create(user, committee, now()))
  const people = new Map([[CHAIR, chair]])
  const sample = { services, script, plan, doc, chair, people, today }
  await create(sample)
  for (const [hash, file] of script.content.files ?? []) await store.files.add(plan, { ...file, hash })

  for (const { name, role } of GUESTS) {
    const { token } = await createInvite(
      services,
      chair,
      InviteBody.parse({ role, days: 1, maxUses: 1, plan }),
    )
    people.set(name, await signIn(await acceptInvite(services, token, { name, former: null }), chair))
  }
  if (script.planned) await post(sample, chair, { kind: 'meeting-planned', details: script.planned })
  if (reaches('consultation')) await consult(sample, reaches('ballot'))
  if (reaches('ballot')) await vote(sample, reaches('adopted'), script.meetings.plan)
  const lastDay = reaches('in-force') ? await reportYear(sample) : null
  if (lastDay !== null && reaches('closed')) await closeYear(sample, lastDay)
  for (const { session } of people.values()) await store.sessions.end(session)
  return { committee, plan }
}

/** Without `own`, the plan is the built-in one. `language` is that of the invented names. */
export function createSample(
  services: Services,
  stage: SampleStage,
  own?: PlanContent,
  language: 'zh' | 'en' = 'zh',
): Promise<Created> {
  const year = sampleYear(stage, new Date(services.now()))
  const script = own ? ownPlan(own, stage === 'closed') : builtIn(year)
  if (language === 'zh') return playScript(services, stage, script)
  // The user's own plan names its committee.
  const committee = own ? script.committee : IN_ENGLISH.committee
  return playScript(services, stage, { ...script, ...IN_ENGLISH, committee })
}
