import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { expectAccessible } from '../harness/axe.ts'
import { behindLink, chunkPath } from '../harness/behindLink.ts'
import { type Device, PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { appendPayloads, watchForXss } from '../harness/xss.ts'
import { openRaw } from '../harness/rawClient.ts'
import { scriptWith } from '../harness/scripts.ts'
import { textFor } from '../harness/testServer.ts'

const { chair, member, open, newDevice } = await fullStack()

test('[T7] the text is readable and inert while the editor loads, and does not move afterwards', async () => {
  const laptop = await newDevice(chair)
  const { firstText, editor } = laptop
  const editorScript = Promise.withResolvers<void>()
  await laptop.page.route(scriptWith('ProseMirror-focused'), (route) =>
    editorScript.promise.then(() => route.continue()),
  )
  const plan = await chair.createPlan(SCHOOL_YEAR)
  await laptop.page.goto(`${chair.server.origin}/plan/${plan}`, { waitUntil: 'commit' })
  await firstText.shows('履行维护、建设')
  await expectAccessible(laptop)
  const blocks = await laptop.firstTextBlocks.count()
  const box = await firstText.text('履行维护、建设').boundingBox()
  editorScript.resolve()
  await laptop.ready()
  await expect.poll(() => editor.find('> *').count()).toBe(blocks)
  await expect.poll(() => editor.text('履行维护、建设').boundingBox()).toEqual(box)

  const writer = await openRaw(member, plan)
  appendPayloads(writer.doc)
  await editor.text('onbeforeinput').first().waitFor()
  writer.close()
  // Another device, because a reload could come before the laptop has stored the change.
  const other = await newDevice(chair)
  await other.page.route(scriptWith('ProseMirror-focused'), () => {})
  await other.page.goto(`${chair.server.origin}/plan/${plan}`, { waitUntil: 'commit' })
  await other.firstText.shows('onbeforeinput')
  const { expectNothingRan } = await watchForXss(other.page)
  await expectNothingRan()
})

/** The download succeeds and the import fails, as when the cache keeps nothing and the link drops between them. */
const failImport = ({ page }: Device, chunk: string): Promise<unknown> =>
  page.route(`**/assets/${chunk}-*.js`, (route) =>
    route.request().resourceType() === 'script' ? route.abort() : route.continue(),
  )

test.each(['reader', 'kit', 'dialogs'])(
  '[variant %$][L9] the editor stays and saves when the %s chunk cannot load without a reload',
  async (chunk) => {
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const phone = await newDevice(chair, PHONE)
    await failImport(phone, chunk)
    await phone.goto(`/plan/${plan}`)
    if (chunk === 'dialogs') {
      await phone.shell.act('分享')
      await phone.dialog.shows('刷新后才能用')
      await phone.dialog.close()
    }
    await phone.button('刷新').waitFor()
    await phone.append('坚持以教职工为本', '继续写')
    await expect.poll(() => textFor(chair, plan)).toContain('继续写')
    await phone.status('saved').waitFor()

    // On a phone the note gives way to the keyboard.
    await phone.editor.root.blur()
    await phone.page.unrouteAll()
    await Promise.all([phone.page.waitForEvent('load'), phone.button('刷新').click()])
    await phone.ready()
  },
)

test('[soak][L9] when the merge cannot load, the page offers a reload, which syncs the offline work', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const [before, colleague] = [await newDevice(chair), await open(member, plan)]
  await before.openPlan(plan)
  await before.restartOffline()
  await before.append('坚持以教职工为本', '离线补充')
  await before.sync.says(/^离线·待同步/u)
  const laptop = await before.newTab()
  await before.page.close()
  await colleague.append('教工书画展', '两场')
  await expect.poll(() => textFor(chair, plan)).toContain('两场')

  await laptop.goOnline()
  await failImport(laptop, 'merge')
  await laptop.goto(`/plan/${plan}`)
  await laptop.button('刷新').waitFor()
  await laptop.page.unrouteAll()
  await Promise.all([laptop.page.waitForEvent('load'), laptop.button('刷新').click()])
  await expect.poll(() => textFor(chair, plan)).toMatch(/离线补充.*两场/su)
})

test('[L7][L9] a device that cannot download the reader keeps its edits, and merges their rows once it can', async () => {
  const { link, origin, chair: owner } = await behindLink()
  const plan = await owner.createPlan('2027年工作计划\n一、主要措施\n4月组织春季健步走，7月开展高温慰问。')
  const reader = await chunkPath(link, 'reader')
  const attempts = (): number => link.requests.filter((url) => url === reader).length
  const colleague = await newDevice(owner)
  await colleague.goto(`${origin}/plan/${plan}`)
  await colleague.ready()

  link.failFor = reader
  const phone = await newDevice(owner, PHONE)
  await phone.goto(`${origin}/plan/${plan}`)
  await phone.status('saved').waitFor()
  await phone.goOffline()
  link.dropSockets()
  await phone.sync.says('离线')
  await phone.replace('高温慰问', '', '（经费：900元）')
  await colleague.editableText.focus()
  await colleague.editor.selectAfter('健步走', '，7月开展高温慰问')
  await colleague.press('Backspace')
  await expect.poll(() => textFor(owner, plan)).not.toContain('高温慰问')

  await phone.goOnline()
  const before = attempts()
  await expect.poll(attempts).toBeGreaterThan(before + 2)
  await phone.sync.says(/待同步 1 处$/u)
  expect(await phone.editor.lines()).toContain('4月组织春季健步走，7月开展高温慰问（经费：900元）。')
  expect(await textFor(owner, plan)).not.toContain('900')

  link.failFor = null
  await phone.reconnect()
  await phone.conflicts.summary('需要确认').waitFor()
  await phone.status('saved').waitFor()
  for (const { editor } of [phone, colleague])
    await expect.poll(() => editor.lines()).toContain('4月组织春季健步走。')
})
