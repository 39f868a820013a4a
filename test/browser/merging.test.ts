import { expect, test } from 'vitest'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import { expectAccessible } from '../harness/axe.ts'
import { type Device, PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { textFor } from '../harness/testServer.ts'

const { chair, member, open } = await fullStack()

const expectLine = ({ editor }: Device, line: string) => expect.poll(() => editor.lines()).toContain(line)

test('[L7] both writers see a conflict until one chooses a version', async () => {
  const plan = await chair.createPlan(
    '2027年工作计划\n一、总体要求\n坚持服务职工。\n二、工作目标\n1.新建工会组织20家。\n2.举办技能培训4场。\n3.发展会员300人。',
  )
  const [desk, phone] = [await open(chair, plan), await open(member, plan, PHONE)]
  await phone.restartOffline()
  for (const [prefix, base, online, offline] of [
    ['组织', '20', '25', '30'],
    ['培训', '4', '5', '6'],
    ['会员', '300', '400', '500'],
  ] as const) {
    await desk.replace(prefix, base, online)
    await phone.replace(prefix, base, offline)
  }
  await phone.replace('服务', '', '全体')
  await expect.poll(() => textFor(chair, plan)).toContain('400人')
  await phone.sync.says(/待同步 4 处/u)
  await phone.goOnline()

  await phone.conflicts.summary('已合并您的修改，3 处需要确认').tap()
  const card = phone.conflicts.card('20家')
  await expect
    .poll(() => card.labels.allInnerTexts())
    .toEqual(['原文', '周主席的修改（已在正文中）', '您的修改'])
  await expect.poll(() => card.inserted.allInnerTexts()).toEqual(['25家', '30家'])
  await expectAccessible(phone.conflicts, { inBothSchemes: true })
  await card.button('采用').tap()
  await expectLine(desk, '新建工会组织30家。')
  await phone.conflicts.close()

  // A conflict does not block typing, and a later edit is not replaced unasked.
  const { beside, conflicts } = desk
  await desk.replace('培训', '5', '8')
  await conflicts.openAt(desk.editor.goals('培训'))
  await beside.conflict.shows('李老师的修改')
  await beside.conflict.button('采用').click()
  await beside.conflict.alert().waitFor()
  await expectLine(phone, '举办技能培训8场。')
  await beside.conflict.button('仍然采用').click()
  await expectLine(phone, '举办技能培训6场。')
  await beside.conflict.shows('400人')

  await desk.check.open()
  const keep = desk.check.button('保留')
  await keep.waitFor()
  await expectAccessible(desk)
  await keep.press('Enter')
  await phone.shows(/^已合并您的修改$/u)
  for (const device of [desk, phone]) {
    await expectLine(device, '发展会员400人。')
    await expect.poll(() => device.conflicts.markers.count()).toBe(0)
    await expectLine(device, '坚持服务全体职工。')
  }

  // Undo takes the choice back first, and undoing the offline edits after that builds no third figure.
  await phone.editor.selectAfter('坚持')
  await phone.pressTimes('ControlOrMeta+z', 4)
  await phone.sync.says('已保存')
  await expect.poll(() => phone.editor.content()).toMatch(/组织25家。¶举办技能培训[46]场。¶发展会员400人/u)
})

test('[L7][L8] offline edits are merged from the home page, without opening the plan again', async () => {
  const plan = await chair.createPlan(
    '2027年工作计划\n一、工作目标\n1.新建工会组织20家，发展会员300人。\n二、月度安排\n三月份：\n1.举办女职工讲座，经费3000元。',
  )
  const [laptop, desk] = [await open(member, plan), await open(chair, plan)]
  await laptop.restartOffline()
  await laptop.replace('组织', '20家', '30家')
  await laptop.replace('会员', '300人', '500人')
  await laptop.replace('经费', '3000', '5000')
  await laptop.sync.says('离线·待同步 2 处')
  await desk.replace('经费', '3000', '5000')
  await desk.replace('组织', '20家，', '25家，')
  await desk.press('Enter')
  await desk.sync.says('已保存')

  await laptop.goto('/')
  const unsynced = laptop.home.item('2027年工作计划').text('待同步 2 处')
  await unsynced.waitFor()
  await laptop.goOnline()

  const typed = async () =>
    TypedPlan.parse(await (await chair.request('GET', `/plans/${plan}/plan`)).json()).plan
  await expect.poll(async () => (await typed()).goals.map(({ value }) => value)).toEqual([25, 500])
  await expect
    .poll(async () => (await typed()).conflicts?.map(({ other }) => other))
    .toEqual([expect.stringContaining('30')])
  await expect
    .poll(async () => (await desk.editor.lines()).slice(2))
    .toEqual(['新建工会组织25家，', '发展会员500人。', '月度安排', '举办女职工讲座，经费5000元。'])
  await unsynced.waitFor({ state: 'detached' })
})
