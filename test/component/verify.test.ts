import { expect, test } from 'vitest'
import { docOfNodes, FORMATTED_PLAN } from '../fixtures/formattedPlan.ts'
import { adoptedDocx } from '../harness/adoptedDocx.ts'
import { violations } from '../harness/axe.ts'
import { editPart } from '../harness/wordReview.ts'
import { mountPath } from './harness/mount.ts'

test('a recipient gets one of three answers about a Word file', async () => {
  const { bytes, code, name } = await adoptedDocx(docOfNodes(FORMATTED_PLAN))
  const { verify, page } = await mountPath('/verify')
  await verify.check(Buffer.from(bytes), name)
  await verify.shows('还没有核对校验码')
  await expect.poll(() => verify.publicKey.count()).toBe(0)
  await verify.code.fill(code)
  await verify.check(Buffer.from(bytes), name)
  await verify.shows('就是该校验码对应的正文')
  await verify.check(Buffer.from(editPart(bytes, (xml) => xml.replace('3000元', '8000元'))), name)
  await verify.shows(/有 1 处.*3000元8000元/su)
  expect(await violations(page)).toEqual([])
  await verify.check(Buffer.from('%PDF-1.7'), '计划.pdf')
  await verify.shows('这份文件无法核对')
})
