/** Erases events, or fields and files from them (RULES J5, J8). */
import type { Attachment } from '#shared/plan/files/file.ts'
import {
  erasableContentOf,
  ERASED_TEXT,
  erasableItems,
  type ErasableVersion,
  versionsFor,
  withRepeats,
} from '#shared/record/erasable.ts'
import { knownEvents, PlanEventBody } from '#shared/record/events.ts'
import { changeAt, filesAt } from '#shared/record/fieldPaths.ts'
import { canonical } from '#shared/record/journal.ts'
import { remainderIn } from '#shared/record/remainders.ts'
import type { BodyOf } from '#shared/record/subjects.ts'
import { keptByErasure } from '#shared/record/threadOutcomes.ts'
import { threadOfRemark } from '#shared/record/threads.ts'
import { ApiError } from '../../lib/apiError.ts'
import { type JournalRow, planScope } from '../../store/record/journal.ts'
import type { EffectContext, EventHooks, HookContext } from '../plans/hookTypes.ts'
import { removeFiles } from './files.ts'

type Request = BodyOf<'content-erased'>

/** Tried in order, until the event's schema accepts one. */
const BLANKS = [undefined, '', [], null, ERASED_TEXT]

function blank(body: PlanEventBody, path: string): PlanEventBody {
  for (const value of BLANKS) {
    const parsed = PlanEventBody.safeParse(changeAt(body, path, () => value))
    if (parsed.success) return parsed.data
  }
  throw new Error(`${path} of ${body.kind} cannot be erased`)
}

export function bodyAfterErasure(
  { body, fields: { text = [], files } }: ErasableVersion,
  request: Request,
): PlanEventBody {
  const rest = text.filter((path) => withRepeats(request.fields).includes(path)).reduce(blank, body)
  const isKept = ({ hash }: Attachment): boolean => !request.files.includes(hash)
  if (files === undefined || filesAt(rest, files).every(isKept)) return rest
  if (!filesAt(rest, files).some(isKept)) return blank(rest, files)
  return PlanEventBody.parse(changeAt(rest, files, (list) => (list as Attachment[]).filter(isKept)))
}

function findVersions(journal: readonly JournalRow[], key: string, { caller }: HookContext) {
  const item = erasableItems(knownEvents(journal)).get(key)
  if (item === undefined) throw new ApiError('not-found')
  const versions = versionsFor(item, caller.user, caller.role)
  if (item.isWhole || versions.length === 0) throw new ApiError('not-allowed')
  return { kind: item.kind, versions }
}

/** Keeps only what the item holds, so that the record tells what was really erased. */
async function checkRequest(request: Request, context: HookContext): Promise<Request> {
  const journal = await context.store.journal.all(planScope(context.plan))
  const { kind, versions } = findVersions(journal, request.item, context)
  const content = erasableContentOf(versions)
  const asked = withRepeats(request.fields)
  const fields = content.texts.map(({ field }) => field).filter((field) => asked.includes(field))
  const files = content.files.map(({ hash }) => hash).filter((hash) => request.files.includes(hash))
  if (fields.length + files.length === 0) throw new ApiError('closed')
  return { ...request, fields, files, of: kind }
}

async function eraseContent(request: Request, context: EffectContext): Promise<void> {
  const { store, plan, append } = context
  const journal = await store.journal.outlines(planScope(plan))
  const changed = findVersions(journal, request.item, context).versions.flatMap((version) => {
    const body = bodyAfterErasure(version, request)
    return canonical(body) === canonical(version.body) ? [] : [{ id: version.id, body }]
  })
  const ids = new Set<string>(changed.map(({ id }) => id))
  // The content is in the originals, or in their remainders from an earlier erasure.
  const holders = journal.filter((event) =>
    ids.has(event.id) ? event.body !== null : remainderIn(event)?.events.some(({ id }) => ids.has(id)),
  )
  const unchanged = holders
    .flatMap((event) => remainderIn(event)?.events ?? [])
    .filter(({ id }) => !ids.has(id))
  // First, so that no device ever holds a journal without these events.
  await append({ kind: 'remainder', events: [...unchanged, ...changed] })
  for (const { id } of holders) await append({ kind: 'erase', event: id })
  await removeFiles(context, request.files)
}

export const erasureHooks: EventHooks = {
  erase: {
    async prepare({ event }, { state, caller }) {
      const { author, kind } = state.entries.get(event) ?? {}
      return {
        kind: 'erase',
        event,
        of: kind ?? undefined,
        author: author === caller.user ? undefined : author,
        internal: state.threads.byId.get(event)?.internal,
        guests: kind === 'comment' && state.threadAudiences.early.has(event) ? false : undefined,
        keeps: keptByErasure(threadOfRemark(state.threads, event), state.rounds.length > 0),
      }
    },
    async effect(body, { store, plan, state, append }) {
      await store.journal.erase(planScope(plan), body.event)
      // Each edit gets its own `erase`, so devices and verifiers need no further rule.
      for (const event of state.threads.editsOf.get(body.event) ?? []) await append({ kind: 'erase', event })
    },
  },
  'content-erased': { prepare: checkRequest, effect: eraseContent },
}
