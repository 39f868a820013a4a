import { setImmediate } from 'node:timers/promises'
import type { CommitteeId } from '#shared/plan/ids.ts'
import { isMet } from '#shared/plugins/year/progress/goalResult.ts'
import { countWork, isCountedRow, type Progress } from '#shared/plugins/year/progress/rollUp.ts'
import { isCopied } from '#shared/plugins/year/progress/scores/words.ts'
import { countScored, scoreColumnTotals } from '#shared/plugins/year/progress/scoreSheet.ts'
import {
  type Overview,
  type SubmissionDetail,
  SubmissionRow,
  type Totals,
} from '#shared/plugins/federation/schemas.ts'
import { adoptedVersions } from '../../features/adoption/versions.ts'
import { includedWorkOf, returnOf, type Submission } from '../../store/federation/submissions.ts'
import { planScope } from '../../store/record/journal.ts'
import type { Store } from '../../store/store.ts'
import type { Services } from '../../features/people/authorize.ts'
import { loadProgress } from '../year/progress/loadProgress.ts'
import { classify } from './categories.ts'
import { shareProgress } from './sharedProgress.ts'
import { loadTextInForce } from './submissions.ts'

/** Without what an amendment has dropped. */
const inForce = (progress: Progress): Progress => ({
  ...progress,
  work: progress.work.filter(({ origin }) => origin !== 'removed'),
  goals: progress.goals.filter(({ removed }) => !removed),
})

function totalsOf(progress: Progress): Totals {
  const { disclosed, goals, budget, baseline, scores } = progress
  // Goals have a column of their own here.
  const counts = baseline.tracksTable ? countWork(progress.rows.filter(isCountedRow)) : progress.counts
  const rows = scores?.rows ?? []
  const [own, copied] = [rows.filter((row) => !isCopied(row)), rows.filter(isCopied)]
  return {
    work: { done: counts.done, total: counts.total },
    disclosed: disclosed.length,
    goals: { done: goals.filter(isMet).length, total: goals.length },
    budget: { planned: budget.planned, spent: budget.spent, currency: baseline.currency },
    scores: scores && rows.length > 0 ? scores.total : null,
    reviews: { own: scoreColumnTotals(own).review, copied: scoreColumnTotals(copied).review },
    scored: {
      all: rows.length,
      self: countScored(rows, 'self'),
      own: countScored(own, 'review'),
      copied: copied.length,
    },
  }
}

export async function loadSubmission(store: Store, submission: Submission): Promise<SubmissionDetail> {
  const { id, plan, committee, year, at } = submission
  const { record, frozen, adoption } = await loadTextInForce(store, plan)
  const { kind, category } = await classify(store, record, frozen.document.title)
  const all = kind === 'plan' ? await loadProgress(store, plan) : null
  const progress = all && inForce(all)
  return {
    id,
    kind,
    category,
    returned: returnOf(submission),
    title: frozen.document.title,
    year,
    submittedAt: at,
    adoption,
    totals: progress && totalsOf(progress),
    committee: await store.committees.nameOf(committee),
    document: frozen.document,
    progress: progress && shareProgress(progress, includedWorkOf(submission)),
  }
}

const MAX_CACHED_ROWS = 20_000

/** By submission. A federation has more plans than the caches of whole records and baselines hold. */
const rows = new Map<string, { revision: string; row: SubmissionRow }>()

async function loadRow(store: Store, submission: Submission): Promise<SubmissionRow> {
  const { id, plan, year, at } = submission
  const heads: number[] = []
  for (const version of await adoptedVersions(store, plan))
    heads.push(await store.journal.head(planScope(version.id)))
  const revision = [year, at, ...heads].join()
  const cached = rows.get(id)
  if (cached?.revision === revision) return { ...cached.row, returned: returnOf(submission) }
  const row = SubmissionRow.parse(await loadSubmission(store, submission))
  if (rows.size >= MAX_CACHED_ROWS) rows.clear()
  rows.set(id, { revision, row: { ...row, returned: null } })
  return row
}

export async function loadOverview(
  { store, now }: Services,
  federation: CommitteeId,
  wanted: number | undefined,
  onFault: (cause: unknown) => void,
): Promise<Overview> {
  const thisYear = new Date(now()).getFullYear()
  const byYear = Map.groupBy(await store.submissions.list(federation), (submission) => submission.year)
  const deadlines = await store.federations.deadlines(federation)
  const year = wanted ?? (byYear.size === 0 || byYear.has(thisYear) ? thisYear : Math.max(...byYear.keys()))
  const byCommittee = Map.groupBy(byYear.get(year) ?? [], ({ committee }) => committee)
  const committees: Overview['committees'] = []
  for (const committee of await store.federations.affiliates(federation)) {
    const own = byCommittee.get(committee.id) ?? []
    const submissions: SubmissionRow[] = []
    for (const submission of own) {
      // Hundreds of plans must not block the relay, and a damaged one must not hide the rest.
      await setImmediate()
      await loadRow(store, submission).then((row) => submissions.push(row), onFault)
    }
    committees.push({ ...committee, submissions, unreadable: own.length - submissions.length })
  }
  return {
    year,
    years: [
      ...new Set([year, thisYear, thisYear + 1, ...byYear.keys(), ...deadlines.map((one) => one.year)]),
    ].sort((a, b) => b - a),
    committees,
    deadlines: deadlines.filter((one) => one.year === year),
  }
}
