import { expect, test, vi } from 'vitest'
import { violations } from '../harness/axe.ts'
import { backend, mountPath, PHONE } from './harness/mount.ts'

const ONE_DISK = '每天的备份都和数据在同一块硬盘上'
const GOOD = { isDaily: true, lastGoodAt: Date.now(), failure: null, isOverdue: false }

async function inviteAt(url: string) {
  backend().app.deps.url = () => url
  const screen = await mountPath('/committee', PHONE)
  await screen.button('生成链接和二维码').press('Enter')
  const message = await screen.page.locator('.link-card .note').innerText()
  return { screen, message, terms: await screen.page.locator('.share-form .note').innerText() }
}

test('at an office address, an invitation says so and links to the page on reaching it from home', async () => {
  const { screen, message, terms } = await inviteAt('http://192.168.1.20:8440')
  expect(terms).toMatch(
    /^只有连着单位网络的人.*电脑要开着.*1 人填上姓名就成为委员，再来的人要等您同意。7 天内有效/u,
  )
  expect(message).toMatch(/Wi-Fi.*$/u)
  expect(message).not.toContain('转发')
  expect(await screen.page.getByRole('link', { name: '在家也能用' }).getAttribute('href')).toBe(
    '/guide/home/',
  )
  expect(await violations(screen.page)).toEqual([])
})

test('at a public address, it says that anybody can use it, and the chair sees who did', async () => {
  await backend().user('member')
  const { screen, message, terms } = await inviteAt('http://plan.example.org')
  expect(terms).toMatch(/^这个链接在任何地方/u)
  expect(message).toContain('请勿转发')
  expect(terms + message).not.toMatch(/Wi-Fi|网络|在家/u)
  await screen.text('由此加入：李老师').waitFor()
  expect(await screen.overflow()).toBe(0)
})

test('Home tells the chair of backups on one disk until she hides it for the month, and Settings goes on', async () => {
  vi.spyOn(backend().app.ops.backups, 'status').mockResolvedValue({ ...GOOD, isOnDataDisk: true })
  await backend().createPlan('一、工作目标')
  const screen = await mountPath('/', PHONE)
  await screen.text(ONE_DISK).waitFor()
  await screen.text('导出的是什么').click()
  await screen.text('gongni committee import').waitFor()
  expect(await violations(screen.page)).toEqual([])
  await screen.button('本月不再提醒').click()
  await screen.text(ONE_DISK).waitFor({ state: 'detached' })
  await screen.remount('/committee/settings')
  await screen.text(ONE_DISK).waitFor()
})

test('on PostgreSQL, Home and Settings tell the chair that there are no daily backups', async () => {
  const status = { ...GOOD, isDaily: false, lastGoodAt: null, isOnPostgres: true } as const
  vi.spyOn(backend().app.ops.backups, 'status').mockResolvedValue(status)
  await backend().createPlan('一、工作目标')
  const screen = await mountPath('/')
  await screen.text('这里没有每日备份').waitFor()
  await screen.remount('/committee/settings')
  await screen.text('这里没有每日备份').waitFor()
  expect(await screen.text(ONE_DISK).count()).toBe(0)
})
