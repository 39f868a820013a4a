/** Mistakes in a meeting's record, and people removed during a vote, on both databases. */
import { expect, test } from 'vitest'
import { readRecordState } from '../../server/store/record/recordState.ts'
import { loadProgress } from '../../server/plugins/year/progress/loadProgress.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { checkCodeOf } from '#shared/record/adoption/code.ts'
import { PRESETS } from '#shared/record/adoption/presets.ts'
import { Standing } from '#shared/record/standing.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { publishingApi } from '#shared/wire/routes/publishing.ts'
import {
  adopt,
  closeBallot,
  correct,
  identify,
  openBallot,
  post,
  UNANIMOUS,
  vote,
} from '../harness/adoption.ts'
import { bundleOf } from '../harness/bundle.ts'
import { describeEngines } from '../harness/engines.ts'
import { reported, workKeys, YEAR_PLAN } from '../harness/progress.ts'
import { createSummary } from '../harness/createSummary.ts'
import { TestApp, type Visitor } from '../harness/testApp.ts'

const FAILS = { yes: 2, no: 3 }
const on = (date: string) => ({ tally: { ...UNANIMOUS, date } })
const get = async (user: Visitor, path: string) => (await user.send('GET', path)).body
const standing = async (user: Visitor, plan: PlanId) =>
  Standing.parse(await get(user, `/plans/${plan}/standing`))
const nextVersion = async (user: Visitor, plan: PlanId) =>
  (await user.send('POST', `/plans/${plan}/amendment`)).as(PlanCreated).plan.id

describeEngines((databaseUrl) => {
  async function setUp() {
    const app = new TestApp(undefined, undefined, await databaseUrl())
    const people = await app.committee()
    return {
      ...people,
      app,
      plan: await people.chair.plan(YEAR_PLAN),
      roundOf: async (plan: PlanId) => (await readRecordState(app.store, plan)).rounds.at(-1),
      remove: async (user: { id: string }) =>
        expect((await people.chair.send('DELETE', `/members/${user.id}`)).status).toBe(200),
      expectSound: async () => expect(await app.store.verify()).not.toHaveProperty('corruption'),
    }
  }

  test('[V9] a mistyped tally is corrected, signed and shown with the original; a failing one is void', async () => {
    const { app, chair, member, reader, plan, roundOf, expectSound } = await setUp()
    const ballot = await adopt(chair, plan)
    await post(chair, plan, { kind: 'published', closesAt: app.clock + 1000, utcOffset: 480 })
    const { url } = publishingApi.address.response.parse(await get(chair, `/plans/${plan}/publication`))
    const page = async () => (await app.hono.request(url ?? '')).text()
    expect(await page()).toContain('同意5票')
    const progress = () => loadProgress(app.store, plan)
    const [work] = workKeys((await progress())?.baseline ?? expect.fail(), '健步走')
    await post(member, plan, reported({ work, status: 'done' }))

    await expect(correct(member, ballot, { yes: 4, no: 1 })).rejects.toThrow('not-allowed')
    await expect(correct(chair, ballot, { yes: 4 })).rejects.toThrow('tally-invalid')
    await expect(correct(chair, ballot, { yes: 5 })).rejects.toThrow('conflict')
    await expect(correct(chair, ballot, FAILS, ' ')).rejects.toThrow('malformed')
    await correct(chair, ballot, { yes: 4, no: 1, meeting: '第四次会议' }, '<b>抄错了</b>')
    expect(await get(reader, `/plans/${plan}`)).toMatchObject({ stage: 'in-force' })
    for (const text of [
      '同意4票',
      '同意票原记“5”，更正为“4”',
      '&lt;b&gt;抄错了',
      checkCodeOf(ballot.fingerprint),
    ])
      expect(await page()).toContain(text)

    await correct(chair, ballot, FAILS)
    expect(await get(reader, `/plans/${plan}`)).toMatchObject({ isVoid: true })
    expect(await get(member, '/progress')).toEqual([])
    expect(await page()).toContain('通过无效')
    expect(await page()).not.toContain('现予公示')
    expect(await standing(chair, plan)).toMatchObject({ status: { kind: 'void' }, next: 'redraft' })
    expect(await bundleOf(app, plan)).toMatchObject({ round: { status: 'void' } })

    const draft = await nextVersion(chair, plan)
    expect(await standing(chair, draft)).toMatchObject({ status: { kind: 'drafting' } })
    await adopt(chair, draft)
    expect(await roundOf(draft)).toMatchObject({ redrafts: { plan } })
    expect((await roundOf(draft))?.amends).toBeUndefined()
    expect(await get(member, '/progress')).toEqual([plan])
    expect(await progress()).toMatchObject({ baseline: { current: draft }, counts: { done: 1 } })
    await expectSound()
  })

  test('[V9] a void amendment leaves its original in force, and the next one amends that', async () => {
    const { app, chair, plan, roundOf, expectSound } = await setUp()
    await adopt(chair, plan)
    const second = await nextVersion(chair, plan)
    await correct(chair, await adopt(chair, second), FAILS)
    expect(await standing(chair, plan)).toMatchObject({ status: { kind: 'adopted' } })
    expect(await loadProgress(app.store, second)).toMatchObject({ baseline: { current: plan } })
    const third = await nextVersion(chair, plan)
    await adopt(chair, third)
    expect(await roundOf(third)).toMatchObject({ amends: { plan }, redrafts: { plan: second } })
    expect(await standing(chair, plan)).toMatchObject({ status: { kind: 'superseded' } })
    await expectSound()
  })

  test('[V9] the chair reopens a closed year, and so does a void summary', async () => {
    const { app, chair, member, plan, expectSound } = await setUp()
    await adopt(chair, plan)
    const amendment = await nextVersion(chair, plan)
    await adopt(chair, amendment)
    const stages = () =>
      Promise.all([plan, amendment].map(async (id) => (await app.store.plans.find(id))?.stage))
    const summary = await adopt(chair, (await createSummary(chair, { kind: 'year-end', plan })).id)
    await correct(chair, summary, FAILS)
    expect(await stages()).toEqual(['in-force', 'in-force'])
    await correct(chair, summary, { yes: 5, no: 0 })
    expect(await stages()).toEqual(['closed', 'closed'])

    const reopen = { kind: 'year-reopened', on: '2026-01-08', reason: '还有两项没填' } as const
    await expect(post(member, amendment, reopen)).rejects.toThrow('not-allowed')
    await post(chair, amendment, reopen)
    await expect(post(chair, plan, reopen)).rejects.toThrow('conflict')
    await post(member, plan, reported({ spent: 10 }))
    const { seal, reopenings } = await bundleOf(app, plan)
    expect([seal.corrections?.length, reopenings.at(-1)?.reason]).toEqual([2, reopen.reason])
    await expectSound()
  })

  test('[V11] a meeting in 0226, an amendment before its original and a report in 2062 are refused', async () => {
    const { chair, plan } = await setUp()
    await expect(adopt(chair, plan, on('0226-12-25'))).rejects.toThrow('date-invalid')
    const first = await adopt(chair, plan, on('2009-03-02'))
    const amendment = await nextVersion(chair, plan)
    await expect(adopt(chair, amendment, on('2009-03-01'))).rejects.toThrow('date-invalid')
    const second = await adopt(chair, amendment, on('2009-06-01'))
    for (const [ballot, date] of [
      [first, '2009-06-02'],
      [first, '0226-12-25'],
      [second, '2009-03-01'],
      [second, '2026-01-10'],
    ] as const)
      await expect(correct(chair, ballot, { date }), date).rejects.toThrow('date-invalid')
    await correct(chair, first, { date: '2009-06-01' })
    await expect(post(chair, plan, reported({ date: '2062-03-08', spent: 1 }))).rejects.toThrow(
      'date-invalid',
    )
  })

  test('[V10] a removed voter’s telephone vote is refused, and the round closes without waiting for it', async () => {
    const { app, chair, member, delegate, plan, remove, roundOf, expectSound } = await setUp()
    const ballot = await openBallot(chair, plan, [chair, member, delegate], { closesAt: app.clock + 1000 })
    const gone = await identify(delegate)
    await vote(chair, ballot, 'yes')
    await vote(member, ballot, 'no')
    const close = () => closeBallot(chair, ballot, { outcome: 'rejected' })
    await expect(close()).rejects.toThrow('votes-outstanding')
    const left = { kind: 'participant-left', ...ballot, user: gone.id } as const
    await expect(post(chair, plan, left)).rejects.toThrow('not-allowed')
    await remove(gone)
    await expect(vote(chair, ballot, 'yes', { voter: gone.id })).rejects.toThrow('not-on-roster')
    expect(await get(chair, '/inbox')).toMatchObject([{ plan, task: { kind: 'close-round' } }])
    await close()
    expect(await roundOf(plan)).toMatchObject({ status: 'rejected', eligible: 3, left: [gone.id] })
    await expect(correct(chair, ballot, { meeting: '另一次会议' })).rejects.toThrow('not-allowed')
    await expectSound()
  })

  test('[V10] a tally notes a teller whose removal the round’s record lacks, as after a recovery', async () => {
    const { app, chair, member, plan, roundOf } = await setUp()
    const gone = await identify(member)
    const terms = { method: 'meeting', eligible: 5, rule: PRESETS.congress.rule } as const
    const ballot = await openBallot(chair, plan, [], { ...terms, tellers: [gone] })
    for (const { id } of await app.store.committees.list())
      await app.store.members.remove(id, gone.id, app.clock)
    await post(chair, plan, { kind: 'tally-entered', ...ballot, tally: UNANIMOUS })
    expect(await roundOf(plan)).toMatchObject({ status: 'open', left: [gone.id] })
  })

  test('[V10] the chair is told of a removed teller and names another, who must confirm', async () => {
    const { app, chair, member, delegate, reader, plan, remove, roundOf, expectSound } = await setUp()
    const [own, stays, gone, next] = [
      await identify(chair),
      await identify(member),
      await identify(delegate),
      await identify(reader),
    ]
    const terms = { method: 'meeting', eligible: 5, rule: PRESETS.congress.rule } as const
    const ballot = await openBallot(chair, plan, [], { ...terms, tellers: [stays, gone] })
    const { id: entry } = await post(chair, plan, { kind: 'tally-entered', ...ballot, tally: UNANIMOUS })
    const confirm = (teller: Visitor) => post(teller, plan, { kind: 'tally-confirmed', ...ballot, entry })
    const replace = (by: typeof next, user = chair) =>
      post(user, plan, { kind: 'teller-replaced', ...ballot, teller: gone.id, by })
    await confirm(member)
    await expect(replace(next)).rejects.toThrow('conflict')
    await remove(gone)
    expect(await get(chair, '/inbox')).toMatchObject([{ plan, task: { kind: 'replace-teller' } }])
    expect(await standing(chair, plan)).toMatchObject({ status: { kind: 'teller-missing' }, next: 'teller' })
    await expect(replace(next, member)).rejects.toThrow('not-allowed')
    for (const barred of [own, stays]) await expect(replace(barred)).rejects.toThrow('tellers-required')
    await replace({ ...next, name: '别人' })
    expect(await roundOf(plan)).toMatchObject({ status: 'open', tellers: [stays, next] })
    await confirm(reader)
    expect(await bundleOf(app, plan)).toMatchObject({ round: { status: 'adopted' } })
    await expectSound()
  })
})
