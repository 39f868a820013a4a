import { expect, test } from 'vitest'
import { adopt, post } from '../../../harness/adoption.ts'
import { expectAccessible } from '../../../harness/axe.ts'
import { PDF } from '../../../harness/images.ts'
import { reported } from '../../../harness/progress.ts'
import { wordText } from '../../../pages/adoption.ts'
import { download } from '../../../pages/controls.ts'
import { ScoresPage } from '../../../pages/scores.ts'
import { backend, mountPath, NARROW } from '../../../component/harness/mount.ts'

test('the chair edits the score sheet, explains a deduction and gives evidence', async () => {
  const chair = await backend().user('chair')
  const plan = await chair.plan(
    '职工之家建设方案\n一、组织建设\n1、按期换届（40分）。\n2、台账齐全（60分）。\n',
  )
  await adopt(chair, plan)
  await post(chair, plan, reported({ date: '2026-01-08', spent: 200, note: '换届大会' }))
  const mounted = await mountPath(`/plan/${plan}/progress#scores`, NARROW)
  const sheet = new ScoresPage(mounted.page)
  const { dialog } = sheet

  await sheet.enter(sheet.input('自评', '按期换届'), '35')
  await sheet.shows('写明扣分原因后')
  await expect.poll(() => sheet.total.textContent()).toBe('合计分值100自评–考评–')
  await sheet.enter(sheet.field('自评扣分原因'), '晚了一个月')
  await sheet.act('按期换届', '添加佐证')
  await sheet.attach('纪要.pdf', PDF)
  await dialog.checkbox('换届大会').click()
  await dialog.click('保存')
  await sheet.shows('佐证材料：1月8日 · 换届大会')

  await sheet.click('在“一、组织建设”添加项目')
  await dialog.field('项目').fill('设有女工委')
  await dialog.click('保存')
  await sheet.act('台账齐全', '删除项目')
  await sheet.click('未自评的记满分')
  await sheet.enter(sheet.input('考评', '设有女工委'), '5')
  await sheet.shows('单位代录')
  await expect.poll(() => sheet.total.textContent()).toBe('合计分值45自评40考评5仅 1/2 项，非总分')
  await expectAccessible(sheet)
  await expect.poll(() => sheet.overflow()).toBe(0)
  expect(await wordText(await download(sheet.button('下载 Word')))).toMatch(
    /评分表.*按期换届.*35.*晚了一个月.*非总分.*自评人/su,
  )
  await mounted.materials.row('评分表').waitFor()
  await expect
    .poll(async () => JSON.stringify((await chair.send('GET', `/plans/${plan}/events`)).body))
    .toMatch(/晚了一个月.*纪要\.pdf.*设有女工委.*"review"/u)
})
