/** A committee with a secret in each private place, and a caller of each audience. */
import { ExportFormat } from '#shared/documents/export/formats.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { DeviceRow } from '#shared/wire/routes/devices.ts'
import { TokenMade, TokenRole } from '#shared/wire/routes/tokens.ts'
import {
  adopt,
  closeBallot,
  identify,
  openBallot,
  post,
  UNANIMOUS,
  vote,
  withdraw,
} from '../../harness/adoption.ts'
import { ANCHOR, TestApp, Visitor } from '../../harness/testApp.ts'
import { federate, submit } from '../../plugins/federation/unit/federation.ts'
import { listen } from '../committees/listen.ts'
import { addCommittee } from '../committees/tenant.ts'
import { consult } from '../people/guests.ts'
import {
  addLine,
  commentOnDeleted,
  correctAndReword,
  createPlan,
  deleteLines,
  edit,
  handAround,
  report,
  returnFromOffline,
  writeAndDelete,
} from './plant.ts'
import { Received } from './received.ts'
import type { Choices } from './requests.ts'
import { IMAGES, MARK, VOTES_FOR, WORDS } from './secrets.ts'

type People = Record<'chair' | 'member' | 'delegate' | 'reader' | 'guest', Visitor>

/** Comments from the drafting. */
async function discuss({ chair, member, delegate }: People, plan: PlanId): Promise<void> {
  const thread = await commentOnDeleted(member, plan, WORDS.internalQuote, {
    text: WORDS.internal,
    internal: true,
  })
  const early = await delegate.comment(plan, WORDS.early)
  await post(chair, plan, { kind: 'reply', thread: early, text: WORDS.earlyReply })
  const mentions = [(await identify(delegate)).id]
  const reply = await post(chair, plan, { kind: 'reply', thread, text: WORDS.internalReply, mentions })
  await post(chair, plan, {
    kind: 'comment-edited',
    event: reply.id,
    text: `${WORDS.internalReply}。`,
    mentions,
  })
  const answer = { kind: 'comments-answered', decision: 'rejected' } as const
  await post(chair, plan, { ...answer, threads: [thread], text: WORDS.internalAnswer })
  await post(chair, plan, { ...answer, threads: [early], text: WORDS.earlyReply })
}

/** Returns the round that was withdrawn, whose text had words that are gone. */
async function withdrawOnce(chair: Visitor, plan: PlanId): Promise<string> {
  await edit(chair, plan, (doc) => void addLine(doc, WORDS.withdrawnText))
  const ballot = await openBallot(chair, plan, [chair])
  await withdraw(chair, ballot)
  await edit(chair, plan, deleteLines)
  return ballot.round
}

async function voteByName({ chair, member, delegate, reader }: People, plan: PlanId): Promise<void> {
  const ballot = await openBallot(chair, plan, [chair, member, delegate, reader])
  for (const voter of [chair, member, reader]) await vote(voter, ballot, 'yes')
  await vote(delegate, ballot, 'no')
  await closeBallot(chair, ballot)
}

export async function createOffice() {
  const app = new TestApp()
  const base = await listen(app)
  const chair = await app.chair()
  const member = await app.join(chair, 'member', '李文')
  const draft = await createPlan(chair, WORDS.draft)
  const consulted = await createPlan(chair, WORDS.sharedText)
  const adopted = await createPlan(chair, WORDS.adoptedText, [IMAGES.adopted])
  const counted = await createPlan(chair, '')
  const open = [consulted, adopted, counted].map(({ id }) => id)
  const [delegate, reader, guest] = [
    await app.join(chair, 'delegate', '陈静'),
    await app.join(chair, 'reader', '赵强'),
    new Visitor(app),
  ]
  const people = { chair, member, delegate, reader, guest }
  const bystander = await identify(await app.join(chair, 'reader', WORDS.listed))
  const [device] = (await chair.send('GET', `/members/${bystander.id}/devices`)).as(DeviceRow.array())

  const round = await withdrawOnce(chair, adopted.id)
  for (const { id } of [consulted, adopted]) {
    await correctAndReword(member, id)
    await writeAndDelete(member, id)
    await discuss(people, id)
  }
  await guest.send('POST', '/join', { token: await consult(chair, consulted.id), name: '孙来宾' })
  const users = await Promise.all([delegate, reader, guest].map(async (one) => (await identify(one)).id))
  await chair.send('PATCH', '/access', { users: users.slice(0, 2), allPlans: false })
  for (const plan of open) await chair.send('PATCH', `/plans/${plan}/audience`, { users, shared: true })
  await commentOnDeleted(member, consulted.id, WORDS.consultedQuote, { text: WORDS.consulted })

  const caller = (credentials?: Record<string, string>): Received => new Received(app, base, credentials)
  const tokenFor = async (plan: PlanId, role: TokenRole): Promise<TokenMade> =>
    (await chair.send('POST', `/plans/${plan}/tokens`, { name: '助手', role })).as(TokenMade)
  /** A token for all that a person of its role sees. MCP takes only tokens of one plan. */
  const program = async (role: TokenRole) => {
    const { id, token } = await tokenFor(consulted.id, role)
    const plans = role === 'member' ? [...open, draft.id] : open
    for (const plan of plans.slice(1)) await app.store.apiTokens.bind(id, plan)
    const single: string[] = []
    for (const plan of plans) single.push((await tokenFor(plan, role)).token)
    return { received: caller({ authorization: `Bearer ${token}` }), tokens: single }
  }
  const programs = {
    reader: await program('reader'),
    delegate: await program('delegate'),
    member: await program('member'),
  }
  const federation = await addCommittee(app, '区总工会')
  await chair.send('PUT', '/affiliation', await federate(federation))
  /** From the narrowest audience to the widest, since a writer's requests change what later callers find. */
  const callers = {
    nobody: caller(),
    federation: caller({ cookie: federation.cookie }),
    guest: caller({ cookie: guest.cookie }),
    'reader token': programs.reader.received,
    reader: caller({ cookie: reader.cookie }),
    'delegate token': programs.delegate.received,
    delegate: caller({ cookie: delegate.cookie }),
    'member token': programs.member.received,
    member: caller({ cookie: member.cookie }),
    chair: caller({ cookie: chair.cookie }),
  }

  for (const one of Object.values(callers)) for (const plan of [...open, draft.id]) await one.watch(plan)
  await returnFromOffline(member, consulted.id)
  await post(member, consulted.id, { kind: 'comment', anchor: ANCHOR, text: WORDS.internal, internal: true })
  await post(chair, adopted.id, { kind: 'meeting-planned', details: { contact: WORDS.contact } })
  await voteByName(people, adopted.id)
  const tally = { ...UNANIMOUS, present: VOTES_FOR + 9, yes: VOTES_FOR, no: 9 }
  await adopt(chair, counted.id, { eligible: tally.present, tally })
  const attachments = await report(chair, member, adopted.id)
  const submissions: string[] = []
  for (const { id } of [adopted, counted]) {
    await post(chair, id, { kind: 'published', closesAt: app.clock + 7 * 86_400_000, utcOffset: 480 })
    submissions.push(await submit(chair, id))
  }
  await post(reader, adopted.id, { kind: 'objection', text: WORDS.objection })
  for (const one of Object.values(callers)) await one.settle()
  for (const role of TokenRole.options) await programs[role].received.callTools(programs[role].tokens)

  const hashes = [...attachments, IMAGES.deleted.hash, IMAGES.adopted.hash]
  const versions = (await app.store.versions.list(consulted.id)).map(({ upto }) => upto)
  /** Every caller knows every id. */
  const choices: Choices = {
    plan: [...open, draft.id],
    user: [bystander.id],
    device: [device?.id],
    committee: [(await chair.me()).committee.id],
    submission: submissions,
    hash: hashes,
    image: hashes,
    round: [undefined, round],
    seq: [undefined, ...versions],
    at: [undefined, ...versions],
    year: [2026],
    today: ['2026-01-08'],
    query: [MARK],
    format: ExportFormat.options,
    report: [undefined, 'consultation', 'scores', 'tasks'],
    // Without a kind, the zip has every other paper.
    kind: [undefined, 'bundle', 'binder', 'tasks'],
  }
  return {
    chair,
    caller,
    callers,
    choices,
    hashes,
    stamps: await handAround(chair, base, draft.id, open),
    device: device?.id ?? '',
    plans: { draft, consulted, adopted, counted },
  }
}
