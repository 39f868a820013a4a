import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { fullStack } from '../harness/fullStack.ts'
import { openRaw } from '../harness/rawClient.ts'
import { ANCHOR, newId } from '../harness/testApp.ts'

const { server, chair, member, open } = await fullStack()

test('[soak][H8] the chair makes a token, its comment has its name offline, and revoking closes its socket', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const colleague = await open(member, plan)
  const { tokens } = await open(chair, plan)
  await tokens.open()
  await tokens.shows('这份计划还没有令牌')
  await tokens.submitName('预算助手')
  const bearer = await tokens.secretField.inputValue()
  expect(await tokens.field('AI 助手地址').inputValue()).toMatch(/^http:.+\/mcp$/u)
  await tokens.click('复制')
  await tokens.button('已复制').waitFor()

  const socket = await openRaw(chair, plan, { bearer })
  const comment = (): Promise<Response> =>
    fetch(`${server.url}/api/plans/${plan}/events`, {
      method: 'POST',
      headers: { authorization: `Bearer ${bearer}` },
      body: JSON.stringify({ id: newId(), body: { kind: 'comment', anchor: ANCHOR, text: '预算没有写明' } }),
    })
  const names = colleague.page.waitForResponse(
    async (response) => response.url().includes('/names') && (await response.text()).includes('预算助手'),
  )
  expect((await comment()).status).toBe(201)
  await names

  await tokens.revoke('预算助手 (API)')
  await expect.poll(() => socket.closed).not.toBeNull()
  expect((await comment()).status).toBe(401)
  await expect.poll(() => tokens.secretField.count()).toBe(0)

  await colleague.restartOffline()
  await colleague.comments.open()
  await colleague.comments.thread('预算没有写明').shows('预算助手 (API)')
})
