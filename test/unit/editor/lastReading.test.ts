import { expect, test } from 'vitest'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { Versioner } from '#shared/writing/merge/version.ts'
import { readText } from '#shared/writing/write.ts'
import { lastReading } from '../../../client/sync/merge/lastReading.ts'
import { readerKey } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { fork } from '../../harness/merge/replicas.ts'
import { tableOf, textOf } from '../../harness/operations.ts'

const PLAN = [
  '# 2027年工作计划',
  '## 一、工作目标',
  '1、发展新会员30人。',
  '## 二、月程安排',
  '三月份：',
  '1、举办读书会，经费800元。',
  '## 三、其他安排',
  tableOf('月份|工作内容|经费（元）', '5月|组织健步走|500'),
].join('\n')

test('a merge takes the blocks that the editor has read, and reads those that have changed since', () => {
  const [{ front, blocks }, doc] = [textOf(PLAN), fork(1)]
  writeBlocks(doc, front, blocks)
  const text = new HeadlessEditor(doc)
  const { state, view } = text.editor
  readerKey.get(state)?.spec.view?.(view)
  const known = lastReading.get(doc)?.()
  text.selectAfter('经费8')
  text.type('5')

  const read = new Versioner('', known).read(readTree(doc)).text
  expect(read.plan).toEqual(readText(blocksOfDoc(doc)).plan)
  expect(read.plan.monthly.map(({ amount }) => amount?.value)).toEqual([8500, 500])
  const unread = read.sources().filter((source) => !known?.sources().includes(source))
  expect(unread.map(({ block }) => block.text)).toEqual(['举办读书会，经费8500元。'])
})
