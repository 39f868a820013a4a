import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { openBallot } from '../harness/adoption.ts'
import { type Device, PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { imageFile } from '../harness/images.ts'
import { scriptWith } from '../harness/scripts.ts'
import { textFor } from '../harness/testServer.ts'

const { chair, member, delegate, open, newDevice } = await fullStack()

const PLAN =
  '2026年工作计划\n一、指导思想\n服务职工。\n二、工作目标\n1、发展会员30人。\n四、每月安排\n三月份：\n1、组织春游。'

/** Opens a plan with only the scripts of the first text and the editor. Returns the function that lets the others load. */
async function openEarly({ page, editor }: Device, plan: string): Promise<() => void> {
  const released = Promise.withResolvers<void>()
  await page.route(/\/assets\/(?!(index|polyfills|common|editor)-).*\.js$/u, (route) =>
    released.promise.then(() => route.continue()),
  )
  await page.goto(`${chair.server.origin}/plan/${plan}`, { waitUntil: 'commit' })
  await editor.root.waitFor()
  return released.resolve
}

test('keys, pastes and a composition from before the reader and the record stay where they were made', async () => {
  const plan = await chair.createPlan(PLAN)
  const [laptop, colleague] = [await newDevice(chair), await open(member, plan)]
  const { editor } = laptop
  const release = await openEarly(laptop, plan)
  await editor.clickEnd('组织春游')
  await laptop.type('', '读书会', '四月份：', '运动会')
  await expect.poll(() => textFor(chair, plan)).toContain('运动会')
  await editor.transferImage('paste', imageFile('png'))
  await editor.images().waitFor()
  await editor.clickEnd('服务职工')
  await editor.paste({ text: '详见 https://www.example.org ' })
  await editor.paste({ text: '和附件' })
  await laptop.type('。')
  await editor.selectAfter('会员', '30')
  await editor.paste({ text: '45' })
  // A changed figure that crossed the colleague's edit would need the merge, whose script is held back.
  await expect.poll(() => textFor(chair, plan)).toContain('会员45人')
  await colleague.append('工作计划', '（草案）')
  await editor.text('（草案）').waitFor()
  await editor.clickEnd('发展会员')
  await laptop.press('Enter', 'Enter')
  await editor.paste({ text: '三、保障措施\n加强组织领导。' })
  await editor.clickEnd('读书会')
  await editor.compose('fen')
  await expect.poll(() => editor.readings().count()).toBe(0)

  release()
  await laptop.ready()
  await editor.compose('fenxiang')
  await laptop.page.keyboard.insertText('分享')
  await editor.readings('45人').waitFor()
  await laptop.type('活动')
  expect(await laptop.convergedWith(colleague)).toEqual(
    expect.arrayContaining([
      '服务职工。详见 https://www.example.org 和附件。',
      '发展会员45人。',
      '读书会分享活动',
      '运动会',
    ]),
  )
  await expect.poll(() => editor.monthHeadings().allInnerTexts()).toEqual(['三月份：', '四月份：'])
  await laptop.button('识别结构').click()
  await colleague.editor.find('h2', '保障措施').waitFor()
  await expect.poll(() => colleague.editor.imageWidths()).toEqual([240])
})

test('[soak] before the reader, a paste is made at once: it fills items, is undone alone, and is saved', async () => {
  const plan = await chair.createPlan(PLAN)
  const laptop = await newDevice(chair)
  const { editor } = laptop
  await openEarly(laptop, plan)
  await editor.clickEnd('组织春游')
  await laptop.press('Enter')
  await editor.paste({ text: '读书会' })
  await laptop.type('', '运动会')
  await expect.poll(() => editor.items().allInnerTexts()).toEqual(['组织春游。', '读书会', '运动会'])

  await editor.paste({ html: '<p>两场<span hidden>广告</span></p>' })
  await expect.poll(() => editor.lines()).toContain('运动会两场')
  await laptop.press('ControlOrMeta+z')
  await expect.poll(() => editor.lines()).toContain('运动会')

  await editor.clickEnd('组织春游')
  await laptop.press('Enter')
  await editor.paste({ text: '1、拔河\r\n2、跳绳' })
  await laptop.type('', '棋赛')
  await expect
    .poll(() => editor.items().allInnerTexts())
    .toEqual(['组织春游。', '拔河', '跳绳', '棋赛', '读书会', '运动会'])

  await editor.paste({ text: '字'.repeat(300_001) })
  await laptop.shows('一次贴不进来')

  await editor.selectAfter('', '服务职工。')
  const cut = await editor.copy('ControlOrMeta+x')
  await editor.clickEnd('读书会')
  await editor.paste(cut)
  await laptop.status('saved').waitFor()
  await laptop.page.close()
  await expect
    .poll(async () => (await textFor(chair, plan)).match(/(读书会)?服务职工/gu))
    .toEqual(['读书会服务职工'])
})

test.each(['at once', 'after a reload'])(
  '[soak] a whole plan pasted before the reader gets its structure %s, with later edits',
  async (when) => {
    const imported = await open(member, await chair.createPlan(SCHOOL_YEAR))
    await imported.append('教工书画展', '两场')
    const phone = await newDevice(chair, PHONE)
    const { editor } = phone
    const release = await openEarly(phone, await chair.createPlan(''))
    await editor.paste({ text: SCHOOL_YEAR })
    await phone.append('教工书画展', '两场')
    release()
    await phone.ready()
    if (when === 'after a reload') await phone.page.reload()
    await phone.ready()
    const pasted = await editor.lines()
    await phone.button('识别结构').click()
    await expect.poll(() => editor.listing()).toBe(await imported.editor.listing())
    await phone.pasteNote.button('撤销').click()
    await expect.poll(() => editor.lines()).toEqual(pasted)
  },
)

test('[soak] a device with unsynced work takes keys before the merge has loaded, also offline, and merges them all', async () => {
  const plan = await chair.createPlan(PLAN)
  const [before, colleague] = [await newDevice(chair), await open(member, plan)]
  await before.openPlan(plan)
  await before.goOffline()
  await before.append('服务职工', '其一')
  await before.status('offline').waitFor()
  const laptop = await before.newTab()
  await before.page.close()
  await colleague.append('组织春游', '同事')
  await expect.poll(() => textFor(chair, plan)).toContain('同事')
  await laptop.goOnline()

  const release = await openEarly(laptop, plan)
  await laptop.append('其一', '其二')
  await laptop.goOffline()
  await laptop.type('其三')
  await laptop.goOnline()
  release()
  await laptop.ready()
  await laptop.type('其四')
  expect(await laptop.convergedWith(colleague)).toEqual(
    expect.arrayContaining(['服务职工。其一其二其三其四', '组织春游。同事']),
  )
})

test('a delegate’s text and a frozen plan are read-only before the record has loaded', async () => {
  const [draft, frozen] = [await chair.createPlan(PLAN), await chair.createPlan(PLAN)]
  await openBallot(chair, frozen, [chair, member])
  for (const [person, plan] of [
    [delegate, draft],
    [chair, frozen],
  ] as const) {
    const device = await newDevice(person)
    await openEarly(device, plan)
    await expect.poll(() => device.readOnlyText.count()).toBe(1)
  }
})

test('[soak] typing and an IME composition made before the controls have loaded are kept, and can be undone', async () => {
  const controls = Promise.withResolvers<void>()
  const plan = await chair.createPlan('2026年工作计划\n一、指导思想\n服务职工。')
  const typing = await newDevice(chair)
  await typing.page.route(scriptWith('format-bar'), (route) => controls.promise.then(() => route.continue()))
  await typing.page.goto(`${chair.server.origin}/plan/${plan}`, { waitUntil: 'commit' })
  await typing.editor.clickEnd('服务职工')
  await typing.type('abc')
  await expect.poll(() => textFor(chair, plan)).toContain('服务职工。abc')
  await typing.editor.compose('tuan')

  controls.resolve()
  await typing.ready()
  await typing.page.keyboard.insertText('团结')
  await expect.poll(() => typing.editor.lines()).toContain('服务职工。abc团结')
  await typing.pressTimes('ControlOrMeta+z', 3)
  await expect.poll(() => typing.editor.lines()).toContain('服务职工。')
})
