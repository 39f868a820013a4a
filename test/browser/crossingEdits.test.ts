import { expect, test } from 'vitest'
import { openPlanPage, wordsOf } from '../harness/browser.ts'
import { textFor } from '../harness/testServer.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { selectAfter } from '../harness/selecting.ts'

const { chair, member, contextFor, open } = await inBrowser()

test('[T8] a keystroke in flight stays with its words when a colleague splits the block before it', async () => {
  const plan = await chair.createPlan('2027年工作计划\n一、总体要求\n依靠基层力量。')
  const context = await contextFor(member)
  let held: (() => void)[] | null = null
  await context.routeWebSocket(/\/sync\//, (socket) => {
    const relay = socket.connectToServer()
    socket.onMessage((frame) => (held === null ? relay.send(frame) : held.push(() => relay.send(frame))))
  })
  const [a, b] = await Promise.all([open(chair, plan), openPlanPage(context, member, plan)])
  await selectAfter(a, '依靠')
  await selectAfter(b, '基层')
  held = []
  await b.keyboard.insertText('工')
  await a.keyboard.press('Enter')
  await expect.poll(() => textFor(chair, plan)).not.toContain('依靠基层')
  for (const send of held) send()
  held = null
  await expect.poll(() => wordsOf(b)).toHaveLength(4)
  await b.keyboard.insertText('会')
  for (const page of [a, b])
    await expect.poll(async () => (await wordsOf(page)).slice(2)).toEqual(['依靠', '基层工会力量。'])
})
