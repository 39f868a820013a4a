import { expect, test } from 'vitest'
import { backend, mount, type MountedPlan } from './harness/mount.ts'

const TEXT = '2026年工作计划\n一、工作目标\n1、新建兴趣小组3个。'

/** The names that the device has stored for a plan as those of members. */
const storedMembers = ({ page }: MountedPlan): Promise<number> =>
  page.evaluate(async () => {
    let count = 0
    for (const { name = '' } of await indexedDB.databases()) {
      const opening = indexedDB.open(name)
      await new Promise((resolve) => opening.addEventListener('success', resolve))
      if (opening.result.objectStoreNames.contains('names')) {
        const reading = opening.result.transaction('names').objectStore('names').getAll()
        await new Promise((resolve) => reading.addEventListener('success', resolve))
        count += reading.result.filter((row: unknown[]) => row[3] !== true).length
      }
      opening.result.close()
    }
    return count
  })

test('offline, the form offers the members that the device last knew, without one who has left', async () => {
  const [chair, member] = [await backend().user('chair'), await backend().user('member')]
  const leaver = await backend().app.join(chair, 'member', '赵敏')
  const plan = await mount(TEXT, { role: 'member' })
  await expect.poll(() => storedMembers(plan)).toBe(3)
  await chair.send('DELETE', `/members/${(await leaver.me()).user.id}`)
  await plan.remount()
  await expect.poll(() => storedMembers(plan)).toBe(2)

  await plan.tab.setOffline(true)
  await plan.remount()
  await plan.openFields('3个')
  const offer = (name: string) => plan.correction.root.getByRole('checkbox', { name })
  for (const person of [chair, member])
    await offer((await person.me()).user.name).waitFor({ state: 'attached' })
  await expect.poll(() => offer('赵敏').count()).toBe(0)
})
