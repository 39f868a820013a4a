import { expect, test } from 'vitest'
import { sourceOf } from '#shared/plan/blocks/sourceOf.ts'
import { Findings } from '#shared/wire/routes/typedPlan.ts'
import { checkPlan, readDocument } from '../../../../server/library/index.ts'
import { gongni } from '../../../harness/command.ts'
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

const FAULTY = `## 一、工作目标
1、完成调研600010000项（负责人：王芳；时间：6月）。
## 二、月程安排
三月份：
1、组织春游（经费：53610元）
2、体检（待定）
## 三、主要措施
各组应地制宜。今年要举办技能培训班4期。
另有上级补助5000元。
## 四、经费
全年总预算5万元。`

test('[R12] the command, the library, HTTP and MCP list what 检查 lists', async () => {
  const text = planOf(FAULTY)
  const plan = await chair.createPlan(text)
  const { check, tokens } = await open(chair, plan)
  const { findings } = Findings.parse(await (await chair.request('GET', `/plans/${plan}/findings`)).json())
  expect(findings.map(({ kind }) => kind)).toEqual([
    'question-doubt',
    'pending',
    'wrong-word',
    'question-sum',
    'overspent',
  ])

  await check.open()
  await check.text(`${findings.length} 处建议核对`).waitFor()
  const onScreen = findings.map(({ kind, quote, message }) =>
    kind === 'overspent' ? message : kind.startsWith('question-') ? `${quote} ${message}` : quote,
  )
  // The screen separates thousands.
  const shown = (await check.places()).map((words) => words.replaceAll(',', ''))
  expect(shown.toSorted()).toEqual(onScreen.toSorted())

  const places = findings.map(({ kind, quote, block }) => ({ kind, quote, block }))
  const { out } = await gongni('check', plan, '--json', '--data', server.data)
  expect(JSON.parse(out)).toMatchObject(places)
  await tokens.open()
  await tokens.submitName('校对')
  const { call } = await connect(server.url, await tokens.secretField.inputValue())
  expect(await call('read_findings')).toMatchObject({ findings: places })
  expect(await checkPlan(await readDocument(sourceOf(text.front, text.blocks)))).toMatchObject(
    findings.map(({ kind, quote, message }) => ({ kind, quote, message })),
  )
})
