import { type Actor, decideAdoption } from './adoption/decide.ts'
import { missingVotes, type Round, stuckTellers } from './adoption/rounds.ts'
import { attentionFor } from './attention.ts'
import { mayWrite } from './permissions.ts'
import { unansweredObjections } from './publicity.ts'
import type { PlanState } from './subjects.ts'
import type { Task } from './task.ts'
import { listThreads } from './threads.ts'
import { isAdopted } from './visibility.ts'

const EXCERPT_LENGTH = 100

type Person = Actor & { at: number }

function roundTasks(round: Round | undefined, person: Person): Task[] {
  if (round?.status !== 'open') return []
  const { id, fingerprint, tally, closesAt } = round
  const target = { round: id, fingerprint }
  // A step is due exactly when the record would accept it.
  const firstVote = {
    kind: 'vote-cast',
    ...target,
    voter: person.user,
    choice: 'abstain',
    replaces: null,
  } as const
  if (decideAdoption([round], person, firstVote) === null) return [{ kind: 'vote', closesAt }]
  if (
    tally !== null &&
    decideAdoption([round], person, { kind: 'tally-confirmed', ...target, entry: tally.id }) === null
  )
    return [{ kind: 'confirm-tally' }]
  if (person.role === 'chair' && stuckTellers(round).length > 0) return [{ kind: 'replace-teller' }]
  const isOver =
    (round.method === 'named' && missingVotes(round) === 0) || (closesAt !== null && person.at >= closesAt)
  return person.role === 'chair' && isOver ? [{ kind: 'close-round' }] : []
}

/** A conflict waits for its authors, and for the chair, who cannot call a vote until it is decided. */
function conflictTasks({ conflicts, stage }: PlanState, { user, role }: Person): Task[] {
  const count = [...conflicts.values()].filter(
    ({ oursBy, theirsBy }) => role === 'chair' || oursBy === user || theirsBy.includes(user),
  ).length
  return count > 0 && mayWrite(role, stage) ? [{ kind: 'conflicts', count }] : []
}

function consultationTasks({ stage, consultation }: PlanState, { user, at }: Person): Task[] {
  const isOpen = stage === 'consultation' && at < (consultation.deadline?.closesAt ?? Infinity)
  return isOpen && !consultation.readers.has(user) ? [{ kind: 'consultation' }] : []
}

/** Includes replies, answers and mentions that were read, because only the device knows which. */
const draftTasks = (state: PlanState, person: Person): Task[] => [
  ...roundTasks(state.rounds.at(-1), person),
  ...consultationTasks(state, person),
  ...conflictTasks(state, person),
  ...listThreads(state.threads)
    .flatMap((thread) => attentionFor(thread, person.user, state.consultation.answers.get(thread.id)) ?? [])
    .map((task) => ({ ...task, text: Array.from(task.text).slice(0, EXCERPT_LENGTH).join('') })),
]

function objectionTasks({ publicity }: PlanState, { role }: Person): Task[] {
  const count = unansweredObjections(publicity).length
  return count > 0 && role === 'chair' ? [{ kind: 'objections', count }] : []
}

export const tasksFor = (state: PlanState, person: Person): Task[] =>
  isAdopted(state.stage) ? objectionTasks(state, person) : draftTasks(state, person)
