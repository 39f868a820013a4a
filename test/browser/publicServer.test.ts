import { expect, onTestFinished, test } from 'vitest'
import { violations } from '../harness/axe.ts'
import { fullStack } from '../harness/fullStack.ts'
import { startTestServer } from '../harness/testServer.ts'

const { newDevice } = await fullStack()

const ICP = '京ICP备12345678号-1 <b>'

test('[soak] a filed server shows visitors its ICP number, and offers its chair a copy of the data', async () => {
  const { server, chair } = await startTestServer({ GONGNI_ICP: ICP, GONGNI_BACKUP_KEEP: '1' })
  onTestFinished(() => server.remove())
  const { token } = await chair.invite('member', await chair.createPlan('一、工作目标'))
  const visitor = (await newDevice(null)).page
  for (const path of ['/start', '/login#unknown', `/join#${token}`, '/']) {
    await visitor.goto(server.origin + path)
    const link = visitor.getByRole('contentinfo').getByRole('link', { name: ICP })
    expect(await link.getAttribute('href'), path).toBe('https://beian.miit.gov.cn/')
  }
  await visitor.getByRole('heading').waitFor()
  expect(await violations(visitor)).toEqual([])

  const { page } = await (await newDevice(chair)).goto('/')
  const reminder = page.getByText('每天的备份都和数据在同一块硬盘上')
  await reminder.waitFor()
  expect(await page.getByText(ICP).count()).toBe(0)
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: '导出全部数据' }).click(),
  ])
  expect(await file.failure()).toBeNull()
  await page.reload()
  await page.locator('.inbox-empty').waitFor()
  await page.waitForLoadState('networkidle')
  expect(await reminder.count()).toBe(0)
})
