import type { ReactNode } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { combinationQuestions } from '#shared/questions/combination.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import type { GridContext } from './gridContext.ts'
import { moneyWords } from './moneyMessages.ts'
import { taskTableOfState } from './rows.ts'

type Props = Pick<GridContext, 'editor' | 'typed'> & { onGo: (block: BlockId) => void }

/** Says why there is no total, and leads a writer to the switch in the text. 建议模式 cannot set that. */
export function NoTotalNote({ editor, typed, onGo }: Props): ReactNode {
  const words = useMessages(moneyWords)
  const [question] = combinationQuestions(taskTableOfState(typed))
  if (question === undefined) return null
  return (
    <div className="row note tone-warn task-money">
      <p>
        {words.noTotal} {editor && typed.isWordsOnly && words.forWriters}
      </p>
      {editor && !typed.isWordsOnly && (
        <Button small onClick={() => onGo(question.block)}>
          {words.toSwitch}
        </Button>
      )}
    </div>
  )
}
