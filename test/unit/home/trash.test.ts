import { expect, test } from 'vitest'
import { PlanCreated } from '#shared/wire/api.ts'
import { TrashRow } from '#shared/wire/routes/trash.ts'
import { adopt } from '../../harness/adoption.ts'
import { TestApp, type Visitor } from '../../harness/testApp.ts'

const trashOf = async (person: Visitor): Promise<string[]> =>
  (await person.send('GET', '/trash')).as(TrashRow.array()).map(({ id }) => id)
const restore = async (person: Visitor, plan: string): Promise<string> =>
  (await person.send('POST', `/trash/${plan}/restore`)).said

test('whoever may delete a plan can restore it with its comments', async () => {
  const app = new TestApp()
  const { chair, member, delegate, plan } = await app.committee()
  const own = await member.plan()
  await delegate.comment(own, '经费不够')
  for (const id of [plan, own]) {
    app.clock += 1
    expect((await chair.send('DELETE', `/plans/${id}`)).said).toBe('200')
  }
  expect([await trashOf(chair), await trashOf(member)]).toEqual([[own, plan], [own]])
  expect((await delegate.send('GET', '/trash')).said).toBe('403 not-allowed')
  expect(await restore(delegate, own)).toBe('403 not-allowed')
  expect(await restore(member, plan)).toBe('404 not-found')
  expect([await restore(member, own), await restore(member, own)]).toEqual(['200', '200'])
  expect(await trashOf(chair)).toEqual([plan])
  expect((await delegate.send('GET', `/plans/${own}/events`)).body).toMatchObject([
    { body: { text: '经费不够' } },
  ])
})

test('an amendment cannot be restored while another amendment exists', async () => {
  const { chair, plan } = await new TestApp().committee()
  await adopt(chair, plan)
  const amend = async (): Promise<string> =>
    (await chair.send('POST', `/plans/${plan}/amendment`)).as(PlanCreated).plan.id
  const first = await amend()
  await chair.send('DELETE', `/plans/${first}`)
  const second = await amend()
  expect(await restore(chair, first)).toBe('409 conflict')
  await chair.send('DELETE', `/plans/${second}`)
  expect(await restore(chair, first)).toBe('200')
})
