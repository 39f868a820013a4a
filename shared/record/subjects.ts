import { conflicts } from './conflicts.ts'
import { consultation } from './consultation.ts'
import { decidedConflicts } from './decidedConflicts.ts'
import { entries } from './entries.ts'
import { erasures } from './erasures.ts'
import { meeting } from './meeting.ts'
import { progress } from './progress.ts'
import { publicity } from './publicity.ts'
import { reopenings } from './reopenings.ts'
import { rounds } from './rounds.ts'
import { scores } from './scores.ts'
import { stage } from './stage.ts'
import { summaryAnswers } from './summaryAnswers.ts'
import { threadAudiences } from './threadAudiences.ts'
import { threads } from './threads.ts'

/** The subjects of a plan's record, by their key in `PlanState`. Reducers run in this order. */
export const subjects = {
  entries,
  stage,
  threads,
  consultation,
  threadAudiences,
  conflicts,
  decidedConflicts,
  rounds,
  meeting,
  publicity,
  progress,
  reopenings,
  scores,
  summaryAnswers,
  erasures,
}

declare module './subject.ts' {
  interface Registry {
    subjects: typeof subjects
  }
}

export type { BodyOf, EventKind, SubjectEventBody, PlanState } from './subject.ts'
