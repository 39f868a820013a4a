import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { expectAccessible } from '../harness/axe.ts'
import { fullStack } from '../harness/fullStack.ts'
import { appendPayloads, watchForXss } from '../harness/xss.ts'
import { openRaw } from '../harness/rawClient.ts'
import { scriptWith } from '../harness/scripts.ts'

const { chair, member, newDevice } = await fullStack()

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
