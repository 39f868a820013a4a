import { expect, test } from 'vitest'
import { checkCodeOf } from '#shared/record/adoption/code.ts'
import { AdoptionInfo } from '#shared/wire/adoption.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { adopt } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { PHONE } from '../harness/device.ts'
import { zipEntry } from '../harness/exporting.ts'
import { fullStack } from '../harness/fullStack.ts'

const { chair, delegate, visit } = await fullStack()

test('[soak] the chair publishes, a delegate objects, and the chair answers and revokes', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  await adopt(chair, plan)
  const desk = await visit(chair, `/plan/${plan}`)
  const { publishing } = desk
  await publishing.open()
  const url = await publishing.publish()

  const phone = await visit(delegate, url, PHONE)
  await expectAccessible(phone)
  await phone.hyperlink('提出异议').click()
  await phone.publishing.object('经费不足')
  await publishing.shows('经费不足')
  await publishing.answerField.fill('已申请追加')
  await expectAccessible(publishing)
  await publishing.click('提交答复')
  await phone.shows('已申请追加')

  await publishing.revoke()
  await publishing.publishButton.waitFor()
  expect((await phone.page.goto(url))?.status()).toBe(404)
})

test('on plain http, anyone can verify a bundle against the minutes', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const code = checkCodeOf((await adopt(chair, plan)).fingerprint)
  const phone = await visit(chair, `/plan/${plan}`, PHONE)
  await phone.materials.open()
  expect(zipEntry(await phone.materials.download('会议记录'), 'word/footer1.xml')).toContain(code)
  const bundle = await phone.materials.download('存档凭证')
  const { seal } = AdoptionInfo.parse(await (await chair.request('GET', `/plans/${plan}/adoption`)).json())

  const auditor = await visit(null, '/verify', PHONE)
  const { verify } = auditor
  await expect.poll(() => auditor.page.evaluate(() => 'subtle' in crypto)).toBe(false)
  await verify.code.fill(code)
  await verify.choose(bundle)
  await verify.publicKey.fill(seal?.key ?? '')
  await auditor.goOffline()
  await verify.check(bundle)
  await verify.shows(/校验码相符.*公钥相符/su)
  await (await verify.showText()).shows('教工书画展')
  await verify.check(Buffer.from(bundle.toString().replace('书画展', '摄影展')))
  await verify.shows('第 2 行')
  await expectAccessible(verify)
})
