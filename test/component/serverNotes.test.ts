import { expect, test, vi } from 'vitest'
import { violations } from '../harness/axe.ts'
import { backend, mountPath, PHONE } from './harness/mount.ts'

const DAY = 86_400_000

test('[O6] the chair is told of an old backup and of a clock behind the record, and can confirm the date', async () => {
  const { store } = backend().app
  const { user, committee } = await (await backend().user('chair')).me()
  await store.meta.setLastBackup(Date.now() - 5 * DAY)
  const by = { user: user.id, committee: committee.id }
  await store.journal.audit(by, Date.now() + 365 * DAY, { kind: 'archive-requested' })
  const screen = await mountPath('/committee/settings')
  await screen.text('记录里已有更晚的日期').waitFor()
  // In the page's section, and as a note on every page.
  await expect.poll(() => screen.text('最近一次完好的备份：5 天前').count()).toBe(2)
  expect(await violations(screen.page)).toEqual([])
  await screen.button('这个日期没错').click()
  await screen.text('记录里已有更晚的日期').waitFor({ state: 'hidden' })
})

test.for([
  ['zh-Hans', /发现损坏.*标为“未通过检查”.*另存的一份没有成功/u],
  ['zh-Hant', /發現損壞.*標為「未通過檢查」/u],
  ['en', /The data is damaged.*named as unverified.*The second copy failed/u],
] as const)(
  '[variant %$][O3] the chair is told of damage on the day, in %s on a phone',
  async ([language, sentence]) => {
    const recent = { lastGoodAt: Date.now() - DAY, isOverdue: false }
    vi.spyOn(backend().app.ops.backups, 'status').mockResolvedValue({
      ...recent,
      isDaily: true,
      failure: 'damaged',
      unverifiedAt: Date.now(),
      copy: { ...recent, failure: 'missing' },
    })
    const screen = await mountPath('/', { ...PHONE, language })
    await screen.text(sentence).waitFor()
    expect(await screen.overflow()).toBe(0)
  },
)
