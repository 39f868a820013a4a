import { Buffer } from 'node:buffer'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import writeExcelFile from 'write-excel-file/node'
import { violations } from '../harness/axe.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { choose } from '../pages/controls.ts'

const { server, chair, contextFor, open } = await inBrowser()

test('a .doc lists what it loses, and a workbook keeps the chosen columns while it is edited', async () => {
  const page = await (await contextFor(chair)).newPage()
  await page.goto(server.url)
  await page.getByRole('button', { name: '导入' }).click()
  const dialog = page.getByRole('dialog')
  const file = dialog.locator('input[type=file]')
  await file.setInputFiles(join(import.meta.dirname, '../fixtures/inputs/libreoffice.doc'))
  await dialog.getByText(/识别到.*6 项月度工作/u).waitFor()
  await dialog.getByRole('list', { name: '以下内容不会导入' }).getByText('自动编号').waitFor()
  expect(await violations(page)).toEqual([])

  const rows = [['云岭中学工会工作计划'], ['何时', '做啥'], ['4月', '举办棋赛'], ['12月', '清点图书']]
  const buffer = Buffer.from(await writeExcelFile(rows).toBuffer())
  await file.setInputFiles({ name: '计划.xlsx', mimeType: '', buffer })
  await choose(dialog.getByRole('combobox', { name: '何时' }), '时间')
  await choose(dialog.getByRole('combobox', { name: '做啥' }), '工作内容')
  await dialog.getByText('识别到 2 项月度工作').waitFor()
  await dialog.getByRole('button', { name: '导入', exact: true }).click()
  await page.locator('.tiptap[contenteditable=true] th', { hasText: '做啥' }).click()
  await page.keyboard.press('End')
  await page.keyboard.type('呢')
  await page.locator('.tiptap th[data-column-role=task]', { hasText: '呢' }).waitFor()
  const stored = (): Promise<unknown> =>
    page.evaluate(
      async () => (await fetch(`/api/plans/${location.pathname.split('/').at(-1)}/plan`)).json() as unknown,
    )
  await expect.poll(stored).toMatchObject({ plan: { monthly: [{ months: [4] }, { months: [12] }] } })
})

test.each([1440, 390])(
  'a pasted table follows its column types and strikethrough, %i px wide',
  async (width) => {
    const id = await chair.createPlan('云岭中学工会工作计划\n办好食堂。')
    const page = await open(chair, id, width)
    const stored = (): Promise<unknown> =>
      page.evaluate(async (url) => (await fetch(url)).json() as unknown, `/api/plans/${id}/plan`)
    const text = page.locator('.tiptap')
    await text.getByText('办好食堂。').click()
    await page.keyboard.press('End')
    await text.evaluate((element) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', '时间\t事项\t找谁\n4月\t举办棋赛\t林芳\n12月\t清点图书\t周平')
      element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
    })
    await text.getByRole('cell', { name: '林芳' }).click()
    const type = page.getByRole('combobox', { name: '本列内容' })
    await type.click()
    await page.keyboard.press('Escape')
    await choose(type, '负责人')
    await expect.poll(stored).toMatchObject({ plan: { monthly: [{ owner: '林芳' }, { owner: '周平' }] } })
    await text.getByText('举办棋赛').click({ clickCount: 3 })
    await page.keyboard.press('Control+Shift+S')
    await expect.poll(stored).toMatchObject({ plan: { monthly: [{ task: '清点图书' }] } })
  },
)

test('columns can be chosen for one of several plans', async () => {
  const page = await (await contextFor(chair)).newPage()
  await page.goto(server.url)
  await page.getByRole('button', { name: '导入' }).click()
  const dialog = page.getByRole('dialog')
  const plans = ['一', '二'].map(
    (number) =>
      `篇${number}：工会工作计划\n一、指导思想\n${'办好职工食堂。'.repeat(40)}\n二、活动安排\n时间,事项\n4月,举办棋赛\n5月,清点图书`,
  )
  await dialog.getByRole('textbox').fill(plans.join('\n'))
  await dialog.getByRole('checkbox', { name: '2 项月度工作' }).first().uncheck()
  await choose(dialog.getByRole('combobox', { name: '事项' }).last(), '其他')
  await expect.poll(() => dialog.getByRole('checkbox', { name: '2 项月度工作' }).count()).toBe(1)
  await dialog.getByText('已选 1 份').waitFor()
})
