import { isMet } from '../../../shared/progress/goalResult.ts'
import type { Progress } from '../../../shared/progress/rollUp.ts'
import { dotted, useWords } from './useWords.ts'

/** 12 项中完成 7 项 · 5 个目标中 2 个达标 */
export function Headline({ progress: { counts, goals } }: { progress: Progress }) {
  const { words, terms } = useWords()
  const current = goals.filter(({ removed }) => !removed)
  const met = current.filter(isMet)
  return dotted(
    counts.total > 0 && terms.doneOf(counts.done, counts.total),
    current.length > 0 && words.goalsMet(met.length, current.length),
  )
}
