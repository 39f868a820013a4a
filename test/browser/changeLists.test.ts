import { test } from 'vitest'
import { fullStack } from '../harness/fullStack.ts'
import { CHANGE_LISTS, makeChange } from '../harness/revisions/changeList.ts'
import { handsOf } from '../harness/revisions/deviceHands.ts'

const { chair, open } = await fullStack()

test.each(CHANGE_LISTS)(
  '[soak] twenty changes to the $start plan of $name give what its author expects',
  async ({ start, plan: [title = '', ...lines], changes }) => {
    const author = await open(
      chair,
      await chair.createPlan(start === 'typed' ? title : [title, ...lines].join('\n')),
    )
    await author.editor.clickEnd(title)
    if (start === 'typed') await author.type('', ...lines)
    for (const change of changes) await makeChange(handsOf(author), change)
  },
)
