import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { REVIEW } from '../fixtures/review.ts'
import { type Device, PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { wordText } from '../pages/adoption.ts'
import { boxOf, countClicks, hasFocus, isReachable } from '../pages/controls.ts'

const { chair, member, open, visit, leave } = await fullStack()
const second = await chair.bring('member', '赵老师')

const write = async (author: Device, turn: number): Promise<void> => {
  for (const [quote, text] of REVIEW.filter((_, at) => at % 3 === turn)) {
    await author.comments.add(quote, text)
    await author.comments.activeThread.shows(text)
  }
}

/** Two members, one of them offline, and a guest write four comments each. */
async function consult(device: Device): Promise<void> {
  const link = await device.consultation.start()
  await device.dialog.click('复制')
  await device.dialog.closed()
  const offline = await open(second, device.id)
  await offline.shell.phase.filter({ hasText: '征求意见' }).waitFor()
  await offline.goOffline()
  await write(offline, 0)
  const online = await open(member, device.id)
  await write(online, 1)
  const guest = await visit(null, link)
  await guest.entry.join(`来宾${device.id.slice(0, 4)}`)
  await write(guest, 2)
  await offline.goOnline()
  await guest.beside.stepper.shows('12 / 12')
  await device.button('答复12条意见').waitFor()
  for (const author of [offline, online, guest]) await leave(author)
}

async function adoptAndReport(device: Device, isPhone = false): Promise<void> {
  const { form } = device.adoption
  await device.adoption.openRecordForm()
  await form.setCounts({ 应到: 5 })
  await form.setUnanimous()
  if (isPhone) await form.click('下一步：定稿前检查')
  expect(await wordText(await form.adopt())).toContain('教工书画展')
  const report = await wordText(await device.consultation.downloadReport())
  for (const [quote, text] of REVIEW)
    expect(report).toMatch(new RegExp(`${text}.{0,20}不采纳\\s*${quote}照旧`, 'su'))
}

test('[soak] the chair reads twelve comments beside their passages by scrolling, answers them by keyboard, and adopts', async () => {
  const desk = await open(chair, await chair.createPlan(SCHOOL_YEAR), { width: 1366, height: 768 })
  const { beside, comments } = desk
  await consult(desk)
  const clicks = await countClicks(desk.page)
  for (const [quote, text] of REVIEW) {
    await comments.marks
      .filter({ hasText: quote })
      .evaluate((mark) => mark.scrollIntoView({ block: 'center' }))
    await expect.poll(() => isReachable(beside.text(text))).toBe(true)
  }
  expect(await beside.overlaps()).toBe(0)

  await desk.press('Alt+j')
  for (const [quote, text] of REVIEW) {
    await expect.poll(() => hasFocus(beside.card(text))).toBe(true)
    await beside.expectLevel(text, comments.marks.filter({ hasText: quote }))
    await beside.chosen.clickWithKeys('不采纳')
    await desk.page.keyboard.insertText(`${quote}照旧`)
    await desk.press('ControlOrMeta+Enter')
  }
  await beside.stepper.shows('都处理完了')
  expect(await clicks()).toBe(0)
  await adoptAndReport(desk)
})

test('[soak] on a phone she goes through them with Next, each below its passage', async () => {
  const phone = await open(chair, await chair.createPlan(SCHOOL_YEAR), PHONE)
  const { beside, comments } = phone
  await consult(phone)
  await comments.marks.first().tap()
  for (const [at, [quote, text]] of REVIEW.entries()) {
    await beside.stepper.shows(`${at + 1} / 12`)
    await beside.chosen.shows(text)
    await expect
      .poll(async () => {
        const [view, words] = [
          await boxOf(phone.scroller),
          await boxOf(comments.activeMarks.filter({ hasText: quote })),
        ]
        return view.y <= words.y && words.bottom <= (await boxOf(beside.root)).y
      })
      .toBe(true)
    expect(await hasFocus(phone.editor.root)).toBe(false)
    await beside.next.tap()
  }
  for (const [quote, text] of REVIEW) {
    await comments.thread(text).decide('不采纳')
    await comments.thread(text).answer(`${quote}照旧`)
  }
  await beside.stepper.shows('都处理完了')
  await beside.close()
  await adoptAndReport(phone, true)
})
