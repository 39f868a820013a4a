/** The members whom a typed line names. */
import { expect, test } from 'vitest'
import { typedPlanOf, watchOwners } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

test('[R17] a typed line is owned by the members whom it names, and 我 is its author', async () => {
  const page = new HeadlessEditor()
  const stop = watchOwners(page.editor, () => ({ people: ['王芳', '李敏', '陈晓燕'], author: '王芳' }))
  page.type('3月\n插花 李敏 2000\n慰问李敏\n棋赛，我和陈晓燕负责\n')
  const rows = () =>
    typedPlanOf(page.reopened().editor.state)?.plan.monthly.map(({ owners, amount }) => [
      owners,
      amount?.value,
    ])
  await expect.poll(rows).toEqual([
    [['李敏'], 2000],
    [[], undefined],
    [['王芳', '陈晓燕'], undefined],
  ])
  stop()
})
