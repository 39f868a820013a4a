import { describe, expect, test } from 'vitest'
import { InviteMade, MemberRow } from '#shared/wire/api.ts'
import { InvitePreview } from '#shared/wire/routes/join.ts'
import { identify, openBallot, vote } from '../../harness/adoption.ts'
import { Visitor } from '../../harness/testApp.ts'
import { committee } from '../adoption/committee.ts'
import { consult, plansOf } from './guests.ts'
import { ask, decide, waitingFor } from './requests.ts'

const WAITS = '403 approval-required'

const linkFor = async (chair: Visitor, terms: object): Promise<string> =>
  (await chair.send('POST', '/invites', { days: 7, plan: null, ...terms })).as(InviteMade).token

const join = async (visitor: Visitor, token: string, name?: string): Promise<string> =>
  (await visitor.send('POST', '/join', { token, name })).said

describe('a link with the default terms', () => {
  test('[H5] admits one member; the next person sees no title or name, and waits for the chair', async () => {
    const { app, chair, plan } = await committee()
    await chair.send('POST', '/roster', { names: ['王芳'] })
    const token = await linkFor(chair, { role: 'member', plan })
    expect(await join(new Visitor(app), token, '孙悦')).toBe('201')
    expect(await join(new Visitor(app), token, '周平')).toBe(WAITS)
    const preview = (await new Visitor(app).send('POST', '/invites/peek', { token })).as(InvitePreview)
    expect(preview).toMatchObject({ isFull: true, plan: { title: null }, roster: [] })

    const { visitor, poll } = await ask(app, { name: '周平', invite: token })
    expect(await poll()).toBe('waiting')
    const [row] = await waitingFor(chair)
    expect(row).toMatchObject({ invited: true, isLinkFull: true })
    await decide(chair, row)
    await poll()
    expect((await visitor.me()).role).toBe('member')
    expect((await chair.send('GET', '/invites')).body).toContainEqual(
      expect.objectContaining({ joined: ['孙悦', '周平'].map((name) => expect.objectContaining({ name })) }),
    )
  })

  test.each(['delegate', 'reader'])('[H9] shows a %s no draft but its own plan', async (role) => {
    const { app, chair, plan } = await committee()
    await chair.plan()
    for (const opened of [null, plan]) {
      const visitor = new Visitor(app)
      await join(visitor, await linkFor(chair, { role, plan: opened }), `新人${opened}`)
      expect(await plansOf(visitor)).toEqual(opened === null ? [] : [opened])
    }
  })

  test('[H5] once full, it gives somebody who is signed in neither its plan nor its role', async () => {
    const { app, chair, plan } = await committee()
    const guest = new Visitor(app)
    await join(guest, await consult(chair, plan), '孙来宾')
    const token = await linkFor(chair, { role: 'member', plan: await chair.plan() })
    const invited = new Visitor(app)
    await join(invited, token, '孙悦')
    expect([await join(invited, token), await join(guest, token)]).toEqual(['200', WAITS])
    await ask(app, { name: '孙来宾', invite: token })
    expect(await decide(guest, (await waitingFor(guest))[0])).toBe('200')
    expect([await plansOf(guest), (await guest.me()).role]).toEqual([[plan], 'delegate'])
  })
})

async function withRosterName(role?: string) {
  const people = await committee()
  const [entry] = (await people.chair.send('POST', '/roster', { names: ['王芳'], role })).as(
    MemberRow.array(),
  )
  if (entry === undefined) throw new Error('the name was not listed')
  const { id, name } = entry
  const openVote = async () => {
    const roster = [await identify(people.chair), { id, name }]
    return openBallot(people.chair, people.plan, [people.chair], { roster, eligible: 2 })
  }
  return { ...people, id, openVote, claimant: new Visitor(people.app) }
}

describe('claiming a name on the roster', () => {
  test.each([
    ['member', { role: 'member' }, '201'],
    ['member', { role: 'member', maxUses: 6 }, '201'],
    ['reader', { role: 'delegate', maxUses: 1 }, '201'],
    ['member', { role: 'delegate', maxUses: 1 }, WAITS],
    ['delegate', { role: 'reader', maxUses: 1 }, WAITS],
    ['member', { role: 'reader' }, WAITS],
    ['delegate', { role: 'delegate' }, WAITS],
    ['reader', { role: 'reader' }, WAITS],
  ])('[H7] a %s’s name by the link %o gets %s', async (role, terms, said) => {
    const { chair, claimant } = await withRosterName(role)
    expect(await join(claimant, await linkFor(chair, terms), '王 芳')).toBe(said)
  })

  test('[H7] no link claims a voter in an open vote, and she votes once the chair has approved', async () => {
    const { app, chair, id, claimant, openVote } = await withRosterName('member')
    const ballot = await openVote()
    const invite = await linkFor(chair, { role: 'reader' })
    const others = [await linkFor(chair, { role: 'member' }), await consult(chair, await chair.plan())]
    for (const token of [invite, ...others]) {
      expect(await join(claimant, token, '王芳')).toBe(WAITS)
      expect((await claimant.send('POST', '/join', { token, user: id })).said).toBe(WAITS)
    }
    const { visitor, poll } = await ask(app, { name: '王芳', invite })
    await decide(chair, (await waitingFor(chair))[0])
    await poll()
    expect(await visitor.me()).toMatchObject({ user: { id }, role: 'member' })
    await vote(visitor, ballot, 'yes')
  })

  test('[H7] a draft that is shared with the name comes with the chair’s approval', async () => {
    const { app, chair, plan, id, claimant } = await withRosterName()
    await chair.send('PATCH', `/plans/${plan}/audience`, { users: [id], shared: true })
    const invite = await linkFor(chair, { role: 'reader', maxUses: 1 })
    for (const token of [invite, await consult(chair, await chair.plan())])
      expect(await join(claimant, token, '王芳')).toBe(WAITS)
    const { visitor, poll } = await ask(app, { name: '王芳', invite })
    await decide(chair, (await waitingFor(chair))[0])
    await poll()
    expect(await plansOf(visitor)).toEqual([plan])
  })

  test('[H10] a guest under the name neither votes nor confirms herself by a reader’s link', async () => {
    const { chair, id, claimant, openVote } = await withRosterName('member')
    expect(await join(claimant, await consult(chair, await chair.plan()), '王芳')).toBe('201')
    expect(await join(claimant, await linkFor(chair, { role: 'reader' }))).toBe('200')
    const ballot = await openVote()
    await expect(vote(claimant, ballot, 'yes')).rejects.toThrow('approval-required')
    await chair.send('POST', '/roster/confirm', { users: [id] })
    await vote(claimant, ballot, 'yes')
  })

  test('[H7] a name that is taken back keeps its role', async () => {
    const { chair, id, claimant } = await withRosterName('member')
    await join(claimant, await linkFor(chair, { role: 'member' }), '王芳')
    expect((await chair.send('POST', `/members/${id}/unclaim`)).body).toMatchObject({ role: 'member' })
  })
})
