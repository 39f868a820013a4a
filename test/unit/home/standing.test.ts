import { expect, test } from 'vitest'
import { Standing } from '#shared/record/standing.ts'
import { openBallot } from '../../harness/adoption.ts'
import { TestApp, type Visitor } from '../../harness/testApp.ts'

test('a plan’s standing gives each caller their own next step', async () => {
  const { chair, member, reader, plan } = await new TestApp().committee()
  const nextOf = async (person: Visitor) =>
    (await person.send('GET', `/plans/${plan}/standing`)).as(Standing).next
  expect([await nextOf(chair), await nextOf(reader)]).toEqual(['consult', null])
  await openBallot(chair, plan, [chair, member])
  expect([await nextOf(member), await nextOf(reader)]).toEqual(['vote', null])
})
