import { useMemo, useState } from 'react'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { readSkipped, writeSkipped } from '../../lib/skipped.ts'
import type { Judged } from '#shared/plan/verdicts.ts'
import type { Gap } from '#shared/reading/reader/gaps/gap.ts'
import type { Question } from '#shared/reading/reader/questions.ts'
import { questionQueue } from '#shared/reading/reader/queue.ts'
import { withDefaultYears } from './defaultYears.ts'

export type Walk = {
  /** The number of open questions. */
  open: number
  /** The questions about tables and runs that gave no data, skipped or not. */
  gaps: readonly (Question & Gap)[]
  skipped: number
  /** Null at the end of the walk. */
  current: Question | null
  /** The current question was answered earlier in this walk by editing the plan. */
  isSettled: boolean
  /** 1-based. */
  position: number
  total: number
  /** Returns to the previous answered question. Null if there is none. */
  back: (() => void) | null
  /** Moves forward from a revisited question. Null at the first open question. */
  next: (() => void) | null
  /** Call before opening the correction form. The question counts as answered if the correction closes it. */
  markVisited: (question: Question) => void
  /** Call after an edit that answers the question. Hides it until the plan has been read again. */
  settle: (question: Question) => void
  skip: (question: Question) => void
  /** What 对 and 不对 apply to, including readings that were rejected earlier in this walk. */
  judgedBy: (question: Question) => Judged[]
  /** Call after `judge`. The question can be revisited and answered the other way. */
  markJudged: (question: Question) => void
  resetSkipped: () => void
  restart: () => void
}

/** Earlier versions stored confirmed questions with the skipped ones, under a suffixed key. */
const confirmedKey = (key: string): string => `${key} right`

/** Steps through a plan's uncertain readings. Undoing an answer reopens its question. */
export function useWalk(typed: TypedPlanState, storageId: string): Walk {
  const questions = useMemo(() => questionQueue(typed).map((question) => withDefaultYears(question)), [typed])
  const [dismissed, setDismissed] = useState(() => readSkipped(storageId))
  /** In the order answered. */
  const [answered, setAnswered] = useState<ReadonlyMap<string, Question>>(new Map())
  const [judged, setJudged] = useState<ReadonlyMap<string, Judged[]>>(new Map())
  const [waiting, setWaiting] = useState<{ key: string; typed: TypedPlanState } | null>(null)
  const [revisitedKey, setRevisitedKey] = useState<string | null>(null)
  const isDismissed = (key: string): boolean => dismissed.has(key) || dismissed.has(confirmedKey(key))
  const open = questions.filter(
    ({ key }) => !isDismissed(key) && !(waiting?.key === key && waiting.typed === typed),
  )
  const stillOpen = new Set(open.map(({ key }) => key))
  const past = [...answered.values()].filter(({ key }) => !stillOpen.has(key))
  const cursor = past.findIndex(({ key }) => key === revisitedKey)
  const isRevisiting = cursor !== -1
  const revisited = past[cursor]
  const saveDismissed = (keys: ReadonlySet<string>): void => {
    setDismissed(keys)
    writeSkipped(storageId, keys)
  }
  const dismissedExcept = (key: string): string[] =>
    [...dismissed].filter((one) => one !== key && one !== confirmedKey(key))
  const advance = (): void => setRevisitedKey(isRevisiting ? (past[cursor + 1]?.key ?? null) : null)
  const markVisited = (question: Question): void =>
    setAnswered(new Map([...answered, [question.key, question]]))
  const answer = (question: Question): void => {
    markVisited(question)
    advance()
  }
  const settle = (question: Question): void => {
    setWaiting({ key: question.key, typed })
    if (isDismissed(question.key)) saveDismissed(new Set(dismissedExcept(question.key)))
    answer(question)
  }
  const readingsOf = (question: Question): Judged[] =>
    judged.get(question.key) ?? ('found' in question ? [...question.found] : [])
  const previous = past[isRevisiting ? cursor - 1 : past.length - 1]
  return {
    open: open.length,
    gaps: questions.filter((question) => 'passages' in question),
    skipped: questions.filter(({ key }) => dismissed.has(key)).length,
    current:
      revisited === undefined
        ? (open[0] ?? null)
        : (questions.find(({ key }) => key === revisited.key) ?? revisited),
    isSettled: revisited !== undefined && !isDismissed(revisited.key) && !judged.has(revisited.key),
    position: (isRevisiting ? cursor : past.length) + 1,
    total: past.length + open.length,
    back: previous === undefined ? null : () => setRevisitedKey(previous.key),
    next: isRevisiting ? advance : null,
    markVisited,
    settle: (question) => {
      setJudged(new Map([...judged].filter(([key]) => key !== question.key)))
      settle(question)
    },
    skip: (question) => {
      saveDismissed(new Set([...dismissedExcept(question.key), question.key]))
      answer(question)
    },
    judgedBy: readingsOf,
    markJudged: (question) => {
      setJudged(new Map([...judged, [question.key, readingsOf(question)]]))
      settle(question)
    },
    resetSkipped: () => {
      const currentKeys = new Set(questions.map(({ key }) => key))
      saveDismissed(new Set([...dismissed].filter((key) => !currentKeys.has(key))))
      setAnswered(new Map())
      setRevisitedKey(null)
    },
    restart: () => {
      setAnswered(new Map())
      setRevisitedKey(null)
    },
  }
}
