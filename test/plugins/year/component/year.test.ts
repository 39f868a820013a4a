import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import type { PlanId } from '#shared/plan/ids.ts'
import { adopt } from '../../../harness/adoption.ts'
import { expectAccessible } from '../../../harness/axe.ts'
import { printedPages } from '../../../harness/pdf.ts'
import { YEAR_PLAN } from '../../../harness/progress.ts'
import { crowdedYear } from '../../../harness/yearView.ts'
import { backend, mountPath, NARROW } from '../../../component/harness/mount.ts'
import { intercept, mountPlan, serverFile } from '../../../component/harness/setup.ts'
import { download } from '../../../pages/controls.ts'

/** A past year, so that everything is due whenever the test runs. */
const PLAN = YEAR_PLAN.replace('2026', '2024').replace('王芳', '李老师')

async function createAdopted(source: string): Promise<PlanId> {
  const plan = await backend().createPlan(source)
  await adopt(await backend().user('chair'), plan)
  return plan
}

test('the chair reports a figure, corrects it and scores a goal, and the Excel export has it all', async () => {
  const id = await createAdopted(PLAN.replace('工会工作计划', '职工之家建设方案'))
  const { page, progress, materials } = await mountPlan(id)
  await progress.open()
  await progress.card('目标').click()
  await progress.reportAmount('兴趣小组', 40)
  await progress.correctAmount('实际40个', 4)
  await progress.row('目标6个，实际4个，还差2个').waitFor()

  await progress.card('评分表').click()
  const score = progress.selfScore('新建兴趣小组')
  await score.fill('14')
  await progress.shows('请填 0 到 13')
  await score.fill('8.5')
  await score.press('Enter')
  await progress.field('自评扣分原因').fill('少建两个')
  await progress.field('自评扣分原因').press('Enter')
  await expectAccessible(progress)
  await progress.pendingNote.waitFor({ state: 'detached' })

  await progress.card('目标').click()
  await progress.click('记录、简报和总结')
  const workbook = await readExcelFile(await download(page.getByRole('menuitem', { name: '导出 Excel' })))
  expect(workbook.map(({ sheet }) => sheet)).toContain('目标完成情况')
  const sheets = await readExcelFile(await materials.downloadFormat('xlsx'))
  const rows = sheets.flatMap(({ data }) => data)
  expect(rows).toContainEqual(['新建兴趣小组6个', 6, 4, '个', '尚未达标', null])
  expect(rows).toContainEqual([null, '合计（自评：仅 1/8 项，非总分）', 100, 8.5, null, null, null])
  expect(await readExcelFile(await serverFile(`/plans/${id}/export/xlsx`))).toEqual(sheets)

  await intercept(page, /\/api\//u, (route) => route.abort())
  expect(await readExcelFile(await materials.download('执行情况'))).toEqual(workbook)
})

test('on a phone, a member reports from the year view and filters it to their own work', async () => {
  await backend().user('member')
  const id = await createAdopted(PLAN)
  const { year, progress } = await mountPath(`/plan/${id}/progress`, { ...NARROW, role: 'member' })
  await year.open()
  await year.button('4月–6月 0/1').click()
  await progress.form.submit()
  await year.button('4月–6月 1/1').waitFor()
  await expectAccessible(year)
  await expect.poll(() => year.overflow()).toBe(0)
  await year.mineFilter.click()
  await expect.poll(() => year.entries.allInnerTexts()).toEqual([expect.stringMatching(/未填报.*体检/u)])
  await year.filterBySection('二、主要措施')
  await year.shows('没有找到由您负责的工作')
})

test('[soak] 1,000 items print on one page that counts what it omits, and 100 print in full', async () => {
  const id = await backend().createPlan(crowdedYear(1000))
  const { year, page } = await mountPath(`/plan/${id}/year`, { ...NARROW, role: 'member' })
  await year.mineFilter.waitFor()
  const [sheet = '', ...more] = await printedPages(page)
  expect(more).toEqual([])
  expect(sheet).toContain('已作省略')
  const omitted = [...sheet.matchAll(/还有(\d+)项/gu)].reduce((sum, [, count]) => sum + Number(count), 0)
  expect(sheet.match(/组织第/gu)).toHaveLength(1000 - omitted)
  await year.mineFilter.click()
  expect((await printedPages(page)).map((text) => text.match(/组织第/gu)?.length)).toEqual([100])
})
