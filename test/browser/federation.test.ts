import { readFileSync } from 'node:fs'
import { strFromU8, unzipSync } from 'fflate'
import type { Page } from 'playwright-core'
import { readSheet } from 'read-excel-file/node'
import { expect, test } from 'vitest'
import { adopt } from '../harness/adoption.ts'
import { violations } from '../harness/axe.ts'
import { gongni } from '../harness/command.ts'
import { zipEntry } from '../harness/exporting.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { newPlanId } from '../harness/relayProcess.ts'
import { illustratedScheme, PHOTO } from '../harness/scheme.ts'
import { templateContent } from '../harness/templates.ts'
import { choose } from '../pages/controls.ts'

const { server, chair, visit } = await inBrowser()

const click = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click()

async function download(page: Page, button: string): Promise<Buffer> {
  const [file] = await Promise.all([page.waitForEvent('download'), click(page, button)])
  return readFileSync(await file.path())
}

test('a federation invites two committees, then reads, scores and exports what one submits', async () => {
  const { out } = await gongni('committee', 'add', '区总工会', '--federation', '--data', server.data)
  const head = await chair.join(out.trim().split('#')[1] ?? '', '孙主席')
  await head.request('POST', '/templates', { name: '全区通用', content: templateContent('统一的格式。') })
  const district = await visit('/', head)
  await district.getByRole('link', { name: '上级视图' }).click()
  await district.getByText('还没有基层工会加入').waitFor()
  await district.getByRole('checkbox', { name: '全区通用' }).click()
  await click(district, '生成链接和二维码')
  const link = (await district.getByLabel('邀请链接').inputValue()).replace(server.url, '')

  const newcomer = await visit(link)
  await newcomer.getByLabel('委员会名称').fill('=1+1工会')
  await newcomer.getByLabel('您的姓名').fill('吴主席')
  await click(newcomer, '新建委员会并加入')
  await newcomer.locator('.home-committee', { hasText: '=1+1工会' }).waitFor()
  await newcomer.getByRole('button', { name: '新建' }).click()
  await newcomer.getByRole('menuitem', { name: '全区通用（区总工会）' }).click()
  await newcomer.locator('.tiptap', { hasText: '统一的格式' }).waitFor()
  await newcomer.close()

  const school = await visit(link, chair)
  await click(school, '同意“青杨路小学工会委员会”加入')
  await school.getByText('上级工会：区总工会').waitFor()
  const plan = newPlanId()
  await chair.request('POST', '/plans', { id: plan, first: illustratedScheme() })
  await school.request.post(`${server.url}/api/plans/${plan}/files`, {
    data: Buffer.from(PHOTO.bytes),
    headers: { origin: server.url },
  })
  await adopt(chair, plan)
  await school.goto(`${server.url}/plan/${plan}`)
  await click(school, '报送上级')
  await click(school, '报送')
  await school.getByText('已报送区总工会（2026年度）').waitFor()
  await school.close()

  await district.goto(`${server.url}/federation?year=2026`)
  await district.getByText('计划已报 1/2 家').waitFor()
  expect(await violations(district)).toEqual([])
  await district.getByRole('link', { name: '职工之家建设方案' }).click()
  await expect
    .poll(() => district.locator('article img').evaluate((image: HTMLImageElement) => image.naturalWidth))
    .toBe(240)
  const word = unzipSync(await download(district, '下载 Word'))
  expect(strFromU8(word['word/document.xml'] ?? new Uint8Array())).toMatch(
    /校验码.*组织职工体检.*<w:drawing/s,
  )
  await district.getByRole('tab', { name: '评分' }).click()
  await district.getByLabel('兴趣小组').fill('55.5')
  await click(district, '保存评分')
  await district.getByText('已保存，基层工会可以看到').waitFor()
  expect(await violations(district)).toEqual([])

  await district.getByRole('link', { name: '上级视图' }).click()
  await choose(district.getByLabel('显示'), '未报计划')
  expect(await district.locator('.federation-list h2').allInnerTexts()).toEqual(['=1+1工会'])
  const workbook = await download(district, '导出 Excel')
  expect(zipEntry(workbook, 'xl/worksheets/sheet1.xml')).toMatch(/fitToPage="1".*fitToHeight="0"/su)
  const rows = (await readSheet(workbook)).slice(3)
  expect(rows.map((row) => [row[1], row[3], row[10], row.at(-1)])).toEqual([
    ['=1+1工会', '未报送', null, null],
    ['青杨路小学工会委员会', '2026年职工之家建设方案', 2000, 55.5],
  ])
})
