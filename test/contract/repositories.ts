import { describe, expect, test } from 'vitest'
import { askToJoin, pollRequest } from '../../server/features/people/askToJoin.ts'
import { decideRequest, requestsFor } from '../../server/features/people/decideRequests.ts'
import { materializeVersions } from '../../server/store/history/materialize.ts'
import { RENEW_AFTER_MS, SESSION_MS } from '../../server/store/people/sessions.ts'
import { tokenSession } from '../../server/store/people/tokenSession.ts'
import { randomId } from '../../server/store/secrets.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import { EventId, InviteId, type PlanId } from '#shared/plan/ids.ts'
import { PDF } from '../harness/images.ts'
import { NOW, type OpenWorld } from './world.ts'

export function repositoryContract(open: OpenWorld): void {
  describe('repositories', () => {
    test('members: unclaimed names come first, and a removed member keeps their id and name', async () => {
      const { store, committee } = await open()
      const { members } = store
      const listed = await members.add(committee, { name: "龙'; --", role: 'reader', listed: true }, NOW + 1)
      expect((await members.list(committee))[0]).toEqual(listed)
      await members.activate(committee, listed.id, 'member', NOW + 2)
      const joined = { ...listed, role: 'member', joinedAt: NOW + 2 }
      expect((await members.list(committee)).at(-1)).toEqual(joined)
      await members.remove(committee, listed.id, NOW + 3)
      expect(await members.find(committee, listed.id)).toBeNull()
      expect(await members.listRemoved(committee)).toEqual([joined])
      expect(await members.nameOf(listed.id)).toBe(listed.name)
    })

    test('[H10] a guest is left off the list, and sees an adopted plan only if it is shared', async () => {
      const { store, committee, chair, plan: createPlan } = await open()
      const plan = await createPlan()
      await store.plans.setStage(plan, 'adopted')
      const { id } = await store.members.add(committee, { name: '来宾', role: 'delegate' }, NOW)
      await store.members.setGuest(committee, id, true)
      expect((await store.members.list(committee)).map((member) => member.id)).not.toContain(id)
      expect(await store.permissions.sees(plan, id)).toBe(false)
      await store.shares.add(plan, [id])
      expect(await store.permissions.sees(plan, id)).toBe(true)

      const link = { id: InviteId.parse(randomId()), token: randomId(), plan, expires: NOW + 1, maxUses: 1 }
      await store.invites.createForConsultation(chair, link, NOW)
      await store.invites.updateForConsultation(plan, { expires: NOW + 2 })
      expect(await store.invites.find(link.token, NOW + 1)).toMatchObject({ consultation: true })
      expect(await store.invites.ofConsultation(plan)).toBe(link.id)
    })

    test('[H11] of two browsers that collect one approval at once, one is signed in', async () => {
      const { store, chair } = await open()
      const services = { store, now: () => NOW }
      const { token } = await askToJoin(services, { name: '孙新' }, { invite: null, device: '' })
      const [waiting] = await requestsFor(store, chair, NOW)
      await decideRequest(services, chair, waiting?.request.id ?? '', {
        approve: true,
        claim: 'none',
        signsInAs: null,
      })
      const results = await Promise.all([pollRequest(services, token), pollRequest(services, token)])
      expect(results.filter((result) => typeof result === 'object')).toHaveLength(1)
      await store.joinRequests.cancelApprovals(chair.user)
      expect(await requestsFor(store, chair, NOW)).toEqual([])
    })

    test('files are stored once and removed with their last plan', async () => {
      const { store, committee, plan: createPlan } = await open()
      const plan = await createPlan()
      const { files } = store
      const file = prepareFile(PDF)
      await files.add(plan, file)
      await files.removeAll(plan)
      expect(await files.find(plan, file.hash)).toBeNull()
      await files.add(plan, file)
      await files.add(plan, file)
      expect(await files.find(plan, file.hash)).toEqual({ type: 'pdf', bytes: file.bytes })
      expect(await files.plansWith(committee, file.hash)).toEqual([plan])
    })

    test('sessions expire, renew, and stop working when the member is removed', async () => {
      const { store, committee, chair } = await open()
      const { sessions } = store
      const secret = await sessions.create(chair.user, committee, NOW)
      expect(await sessions.find(secret, NOW + SESSION_MS)).toBeNull()
      expect(await sessions.renew(chair.session, NOW + RENEW_AFTER_MS)).toBe(true)
      expect(await sessions.findById(chair.session, NOW + SESSION_MS)).toEqual(chair)
      await store.members.remove(committee, chair.user, NOW)
      expect([await sessions.find(secret, NOW), (await sessions.findRemoved(secret, NOW))?.user]).toEqual([
        null,
        chair.user,
      ])
      expect(await sessions.endAll(chair.user)).toHaveLength(2)
      expect(await sessions.idsOf(chair.user)).toEqual([])
    })

    test('invitations expire, fill up and are revoked once', async () => {
      const { store, committee, chair } = await open()
      const { invites } = store
      const { invite, token } = await invites.create(
        chair,
        { role: 'member', plan: null, days: 1, maxUses: 1 },
        NOW,
      )
      expect(await invites.list(committee)).toEqual([invite])
      expect(await invites.find(token, NOW)).toEqual({
        id: invite.id,
        allPlans: false,
        consultation: false,
        isFull: false,
        maxUses: 1,
        committee,
        role: 'member',
        plan: null,
      })
      expect(await invites.find(token, invite.expires)).toBe('expired')
      await invites.countUse(invite.id)
      expect(await invites.find(token, NOW)).toMatchObject({ isFull: true })
      for (const result of [true, false]) expect(await invites.revoke(committee, invite.id, NOW)).toBe(result)
      expect(await invites.find(token, NOW)).toBe('revoked')
    })

    test('a new start link or login link replaces the previous one', async () => {
      const { store, committee, chair, person } = await open()
      const { startLinks, loginLinks } = store
      const [old, start] = [await startLinks.create(NOW), await startLinks.create(NOW)]
      await startLinks.markUsed(start, NOW)
      expect([await startLinks.status(old), await startLinks.status(start)]).toEqual([
        'link-invalid',
        'link-used',
      ])
      const target = { committee, user: (await person('member')).user }
      const create = () => loginLinks.create(target, chair.user, NOW + 1)
      const [first, second] = [await create(), await create()]
      expect([await loginLinks.find(first, NOW), await loginLinks.find(second, NOW)]).toEqual([null, target])
      await loginLinks.removeAll(chair.user)
      expect(await loginLinks.find(second, NOW)).toBeNull()
    })

    test('an API token opens its bound plans until it is revoked', async () => {
      const { store, committee, plan } = await open()
      const [bound, other] = [await plan(), await plan()]
      const { id, user, token } = await store.apiTokens.create(committee, 'reader', NOW)
      const access = (target: PlanId) => store.permissions.of(target, user, tokenSession(id), NOW)
      await store.apiTokens.bind(id, bound)
      expect(await store.apiTokens.list()).toMatchObject([{ id, plans: 1 }])
      expect([await access(bound), await access(other)]).toEqual([{ role: 'reader', stage: 'draft' }, null])
      await store.apiTokens.revoke(id, NOW)
      expect([await store.apiTokens.find(token), await access(bound)]).toEqual([null, null])
    })

    test('a calendar subscription is replaced within its scope and ends with the membership', async () => {
      const { store, committee, plan } = await open()
      const { calendarFeeds: feeds, members } = store
      const { id: user } = await members.add(committee, { name: '王芳', role: 'reader' }, NOW)
      const personal = { user, committee, plan: null }
      const ofPlan = { ...personal, plan: await plan() }
      const secrets: string[] = []
      for (const scope of [personal, ofPlan, personal]) secrets.push(await feeds.create(scope, NOW))
      const found = () => Promise.all(secrets.map((secret) => feeds.find(secret)))
      expect(await found()).toMatchObject([null, ofPlan, personal])
      expect(await feeds.get(personal)).toEqual({ createdAt: NOW })
      await members.remove(committee, user, NOW)
      expect(await found()).toEqual([null, null, null])
    })

    test('sharing twice is sharing once, and a device ends with its session', async () => {
      const { store, committee, person, plan } = await open()
      const [{ user, session }, id] = [await person('delegate'), await plan()]
      await store.shares.setAllPlans(committee, user, false)
      await store.shares.add(id, [user, user])
      expect(await store.shares.usersOf(id)).toEqual([user])
      expect(await store.permissions.of(id, user, session, NOW)).toEqual({ role: 'delegate', stage: 'draft' })
      await store.shares.remove(id, [user])
      expect(await store.permissions.of(id, user, session, NOW)).toBeNull()

      await store.devices.touch(session, 'Android', NOW)
      await store.devices.touch(session, 'Android', NOW + 1)
      expect(await store.devices.list(user, NOW)).toMatchObject([{ label: 'Android', seenAt: NOW }])
      await store.sessions.end(session)
      expect(await store.devices.list(user, NOW)).toEqual([])
    })

    test('a deleted plan is hidden until restored, and its id stays taken', async () => {
      const { store, committee, plan } = await open()
      const [kept, deleted] = [await plan(), await plan()]
      await store.plans.remove(deleted, NOW)
      expect(await store.plans.list(committee)).toMatchObject([{ id: kept, seq: 1, editedAt: NOW }])
      expect([await store.plans.find(deleted), await store.plans.isIdTaken(deleted)]).toEqual([null, true])
      expect(await store.plans.listDeleted(committee)).toMatchObject([{ id: deleted, deletedAt: NOW }])
      await store.plans.restore(deleted)
      expect(await store.plans.list(committee)).toHaveLength(2)
    })

    test('the journal filters by kind, and its chain survives an erasure', async () => {
      const { store, chair } = await open()
      const { journal } = store
      const append = (body: unknown) =>
        journal.append('scope', { id: EventId.parse(randomId()), author: chair.user, at: NOW, body })
      const comment = await append({ kind: 'comment', text: '意见' })
      expect(await journal.from('scope', 2)).toEqual([])
      const reply = await append({ kind: 'reply', thread: comment.id })
      expect(await journal.from('scope', 2)).toEqual([reply])
      expect([await journal.all('scope', ['comment']), await journal.outlines('scope', 1)]).toEqual([
        [comment],
        [reply],
      ])
      const bytes = Buffer.byteLength(JSON.stringify(comment.body) + JSON.stringify(reply.body))
      expect(await journal.usage('scope')).toEqual([{ author: chair.user, events: 2, bytes }])
      await journal.erase('scope', comment.id)
      await append({ kind: 'erase', event: comment.id })
      expect(await journal.find('scope', comment.id)).toEqual({ ...comment, body: null, salt: null })
      expect(await journal.firstBroken('scope')).toBeNull()
    })

    test('compacting and materializing a version keep the text, and the store verifies', async () => {
      const { store, chair, plan } = await open()
      const id = await plan()
      const clients = await store.texts.read(id, 1, (doc) => [...doc.store.clients.keys()])
      await store.clientIds.claim(id, chair, clients, NOW)
      await store.versions.save(id, 1, { kind: 'named', name: '初稿', author: chair.user })
      expect(await store.versions.pendingPlans()).toEqual([id])
      await materializeVersions(store, id, NOW)
      await store.texts.compact(id, NOW)
      const { doc, tail } = await store.texts.load(id)
      expect([doc.getMap('front').get('title'), tail]).toEqual(['计划', 0])
      const bytes = await store.versions.totalBytes()
      expect(bytes).toBeGreaterThan(0)
      expect(await store.versions.list(id)).toMatchObject([{ name: '初稿', writers: [chair.user], bytes }])
      for (let run = 0; run < 2; run++)
        expect(await store.verify()).toEqual({ plans: 1, updates: 1, events: 1 })
    })
  })
}
