import { expect, test } from 'vitest'
import { RENEW_AFTER_MS, SESSION_MS } from '../../../server/store/people/sessions.ts'
import { FROM_HEADER, LoginMade, Me } from '#shared/wire/api.ts'
import { TestApp, Visitor } from '../../harness/testApp.ts'
import { addCommittee } from './tenant.ts'

/** One browser: a member of the school, then chair of the street. */
async function inTwoCommittees() {
  const app = new TestApp()
  const chair = await app.chair()
  const browser = await app.join(chair, 'member', '李文')
  const [school, schoolPlan] = [await browser.me(), await browser.plan()]
  await addCommittee(app, '街道工会', browser)
  return {
    app,
    chair,
    browser,
    school,
    schoolPlan,
    street: await browser.me(),
    streetPlan: await browser.plan(),
  }
}

const tokenOf = ({ link }: LoginMade) => ({ token: new URL(link).hash.slice(1) })

test('[C2] a request acts in the committee that it names, with the role held there', async () => {
  const { browser, school, schoolPlan, street, streetPlan } = await inTwoCommittees()
  const asSchool = (path: string) =>
    browser.send('GET', path, undefined, { headers: { [FROM_HEADER]: school.user.id } })
  expect(street.others).toEqual([{ user: school.user, committee: school.committee, role: 'member' }])
  expect((await asSchool('/plans')).body).toMatchObject([{ id: schoolPlan }])
  expect((await asSchool(`/plans/${streetPlan}`)).said).toBe('404 not-found')
  expect((await asSchool('/invites')).said).toBe('403 not-allowed')
  expect((await browser.send('GET', `/plans/${schoolPlan}`)).status).toBe(200)
  const share = { users: [school.user.id], shared: true }
  expect((await browser.send('PATCH', `/plans/${schoolPlan}/audience`, share)).said).toBe('403 not-allowed')
  for (const query of [
    `committee=${school.committee.id}`,
    `plan=${schoolPlan}&committee=${street.committee.id}`,
  ])
    expect((await browser.send('GET', `/me?${query}`)).body).toMatchObject(school)
})

test('[C2] a chair controls a member’s logins and devices only in their own committee', async () => {
  const { app, chair, browser, school, street, streetPlan } = await inTwoCommittees()
  expect((await chair.send('GET', `/members/${school.user.id}/devices`)).body).toHaveLength(1)
  const link = await chair.send('POST', `/members/${school.user.id}/logins`, { endOthers: true })
  const impostor = new Visitor(app)
  expect((await impostor.send('POST', '/login', tokenOf(link.as(LoginMade)))).body).toEqual(school)
  expect((await impostor.send('GET', `/me?plan=${streetPlan}`)).body).toEqual(school)
  expect((await impostor.send('GET', `/plans/${streetPlan}`)).status).toBe(404)
  expect(await browser.me()).toEqual({ ...street, others: undefined })
})

test('[C2] a login link replaces only the session in its own committee', async () => {
  const { chair, browser, school, street } = await inTwoCommittees()
  const body = tokenOf((await chair.send('POST', '/me/logins')).as(LoginMade))
  expect((await browser.send('POST', '/logins/peek', body)).body).toMatchObject({ here: school.user })
  await browser.send('POST', '/login', body)
  expect(await browser.me()).toMatchObject({ user: (await chair.me()).user, others: [{ user: street.user }] })
})

test('a removed member who joins elsewhere meanwhile gets their user id back', async () => {
  const { app, chair, browser, school } = await inTwoCommittees()
  await chair.send('DELETE', `/members/${school.user.id}`)
  await addCommittee(app, '医院工会', browser)
  const { token } = await app.invite(chair, 'member')
  const me = (await browser.send('POST', '/join', { token, name: '李文' })).as(Me)
  expect([me.user, me.others?.length]).toEqual([school.user, 2])
})

test('renewal and signing out cover every committee in the browser', async () => {
  const { app, browser } = await inTwoCommittees()
  for (const wait of [RENEW_AFTER_MS, SESSION_MS - 1]) {
    app.clock += wait
    expect((await browser.me()).others).toHaveLength(1)
  }
  const { cookie } = browser
  await browser.send('POST', '/logout')
  expect((await browser.send('GET', '/me', undefined, { headers: { cookie } })).said).toBe('401 signed-out')
})
