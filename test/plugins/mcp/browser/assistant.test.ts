import { expect, test } from 'vitest'
import { fullStack } from '../../../harness/fullStack.ts'
import { planOf, tableOf } from '../../../harness/operations.ts'
import { connect, Table } from '../client.ts'

const { server, chair, member, open } = await fullStack()

const TEXT = `## 一、工作目标
1、发展新会员30名。
## 二、月程安排
三月份：
1、组织春游
2、走访职工（负责人：陈静）
## 三、其他工作${tableOf('月份|工作内容|负责人', '9月|登山比赛|')}`
const OWNERS = ['王芳', '李红', '罗斌']

test('[soak][H8] an assistant suggests three owners, and a member accepts them', async () => {
  const plan = await chair.createPlan(planOf(TEXT))
  const { tokens } = await open(chair, plan)
  await tokens.open()
  await tokens.submitName('小助手')
  const { call } = await connect(server.url, await tokens.secretField.inputValue())
  const { comments } = await open(member, plan)
  const owners = async () => Table.parse(await call('read_table')).rows.map((row) => row.owners)

  const { seq, rows } = Table.parse(await call('read_table'))
  const operations = rows
    .filter((row) => row.owners === '')
    .map(({ entry }, index) => ({ type: 'set', entry, changes: { owners: OWNERS[index] } }))
  await call('suggest_fields', { seq, operations, comment: '按去年的分工' })
  expect(await owners()).toEqual(['', '', '陈静', ''])

  await comments.open()
  await expect.poll(() => comments.threads.count()).toBe(3)
  for (const owner of OWNERS) {
    const thread = comments.thread(owner)
    await thread.shows('小助手 (API)')
    await thread.shows('按去年的分工')
    await thread.decide('采纳')
  }
  await expect.poll(owners).toEqual(['王芳', '李红', '陈静', '罗斌'])
})
