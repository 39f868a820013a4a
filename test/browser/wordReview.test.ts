import { test } from 'vitest'
import { SOURCE } from '../fixtures/review/plan.ts'
import { fullStack } from '../harness/fullStack.ts'
import { editPart } from '../harness/wordReview.ts'

const { chair, open } = await fullStack()

test('a plan with unsynced text goes to Word offline, and comes back with a suggestion on reconnecting', async () => {
  const desk = await open(chair, await chair.createPlan(SOURCE))
  const { materials, importDialog } = desk
  await desk.goOffline()
  await desk.append('清点图书', '和器材')
  await materials.open()
  const exported = await materials.download('计划正文')
  await materials.backToText()

  const reviewed = editPart(exported, (xml) => xml.replace('和器材', '和乐器'))
  await importDialog.open()
  await importDialog.chooseFile({ name: '校长意见.docx', buffer: Buffer.from(reviewed) })
  await desk.click('查看修改和批注')
  await desk.shows('连上服务器后才能比较')
  await desk.goOnline()
  await desk.shows('1 条修改建议')
  await importDialog.submit()
  await desk.comments.thread().decide('采纳')
  await desk.editor.block('清点图书和乐器').waitFor()
})
