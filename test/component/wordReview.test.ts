import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { PLAN, planDoc, SOURCE } from '../fixtures/review/plan.ts'
import { adopt } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { editPart } from '../harness/wordReview.ts'
import { backend, mount, type MountedPlan, mountPath, NARROW } from './harness/mount.ts'
import { asChair, mountPlan, serverFile } from './harness/setup.ts'

const REVIEWED = readFileSync(join(import.meta.dirname, '../fixtures/review/tracked.docx'))

async function chooseFile({ importDialog }: MountedPlan, bytes: Uint8Array): Promise<void> {
  await importDialog.open()
  await importDialog.chooseFile({ name: '校长意见.docx', buffer: Buffer.from(bytes) })
}

test('[soak] the home page takes a reviewed file to its plan, where a colleague accepts a new item', async () => {
  const phone = await mountPath('/', NARROW)
  await chooseFile(phone, REVIEWED)
  await phone.shows('找不到原计划')
  await phone.dialog.close()

  const first = Buffer.from(Y.encodeStateAsUpdate(planDoc())).toString('base64')
  await asChair('POST', '/plans', { id: PLAN, first })
  await chooseFile(phone, REVIEWED)
  await phone.shows('从《云岭中学工会2027年工作计划》导出')
  await phone.click('查看修改和批注')
  await phone.shows('8 条修改建议，3 条批注和回复')
  await phone.importDialog.omissions.text('含期刊').waitFor()
  await expectAccessible(phone.dialog)
  await phone.importDialog.submit()
  await phone.comments.threads.first().waitFor()

  const desk = await mountPlan(PLAN, { role: 'member' })
  await desk.comments.open()
  await expect.poll(() => desk.comments.threads.count()).toBe(11)
  const thread = desk.comments.thread('开展植树活动')
  await expect.poll(() => thread.root.textContent()).toMatch(/赵校长.*由王敏从 Word 导入/u)
  await thread.decide('采纳')
  await expect.poll(() => phone.editor.content()).toContain('开展植树活动')
  await chooseFile(desk, REVIEWED)
  await desk.click('查看修改和批注')
  await desk.shows('没有新的修改或批注')
})

test('[soak] a reviewed file of another, frozen plan can be previewed but not imported', async () => {
  const frozen = await backend().createPlan(SOURCE)
  const file = await serverFile(`/plans/${frozen}/export/docx`)
  await adopt(await backend().user('chair'), frozen)
  const plan = await mount('另一份计划')
  await chooseFile(
    plan,
    editPart(file, (xml) => xml.replace('春游', '踏青')),
  )
  await plan.click('查看修改和批注')
  await plan.shows('1 条修改建议')
  await plan.shows('只能查看，不能导入')
  await expect.poll(() => plan.dialog.button('导入').isDisabled()).toBe(true)
})
