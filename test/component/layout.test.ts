import { expect, test } from 'vitest'
import { NOTICE_DOCX } from '../fixtures/noticeDocx.ts'
import { importDoc } from '../harness/exporting.ts'
import { hasFocus } from '../pages/controls.ts'
import { mount, mountEmpty } from './harness/mount.ts'

test('a clerk resizes columns, breaks and turns a page, and edits the red head', async () => {
  const plan = await mount(importDoc(NOTICE_DOCX), { width: 1366, height: 900 })
  const { editor, toolbar, page } = plan
  await expect.poll(() => editor.columnWidths()).toEqual([10, 70, 20])
  await editor.dragBorder('月份', 64)
  await expect.poll(() => editor.columnWidths()).toEqual([20, 60, 20])
  await expect.poll(() => editor.xml()).toContain('widths="200"')
  await editor.clickEnd('举办教职工羽毛球赛')
  await toolbar.use('按内容调整列宽')
  await expect.poll(() => editor.columnWidths()).not.toEqual([20, 60, 20])
  await expect.poll(() => editor.xml()).not.toContain('widths="200"')

  await toolbar.use('分页符')
  await toolbar.use('横向页面')
  await expect
    .poll(() => editor.pageBreaks().allTextContents())
    .toEqual(['横向页面×', '横向页面×', '另起一页×'])
  await editor.pageBreaks().first().getByRole('button').click()
  await expect.poll(() => editor.pageBreaks().count()).toBe(2)

  await editor.masthead('红头').fill('')
  await editor.masthead('文号').fill('')
  await plan.press('Enter')
  await editor.masthead('文号').waitFor({ state: 'detached' })
  await toolbar.use('红头和文号')
  await expect.poll(() => hasFocus(editor.masthead('红头'))).toBe(true)
  await page.keyboard.insertText('云溪工会文件')
  await expect.poll(() => editor.masthead('红头').inputValue()).toBe('云溪工会文件')
  const colleague = await plan.openAs('member')
  await expect.poll(() => colleague.editor.masthead('红头').inputValue()).toBe('云溪工会文件')
})

test('a paste keeps the red head, raised and red text, and column widths', async () => {
  const { editor } = await mountEmpty()
  await editor.paste({
    text: '',
    html: `<p align=center><span style="color:red">河西分会文件</span></p><p align=center>河工〔2027〕3号</p>
      <p align=center>河西分会2027年工作计划</p><p>一、月度安排</p>
      <table><col width=100><col width=300><tr><td>月份<td>内容<tr><td>4月<td>布置书屋</table><p>说明：</p>`,
  })
  await expect.poll(() => editor.columnWidths()).toEqual([25, 75])
  await expect.poll(() => editor.masthead('文号').inputValue()).toBe('河工〔2027〕3号')
  await editor.clickEnd('说明：')
  await editor.paste({
    text: '共20m2，务必保留',
    html: '共20m<sup>2</sup>，<span style="color:#FF0000">务必保留</span>',
  })
  await expect.poll(() => editor.find('sup, .red-text').allTextContents()).toEqual(['2', '务必保留'])
})
