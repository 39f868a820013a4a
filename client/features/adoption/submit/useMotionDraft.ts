import { useEffect, useEffectEvent, useRef, useState, useSyncExternalStore } from 'react'
import { type MeetingMethod, opensRound } from '#shared/record/adoption/events.ts'
import { ResponseError } from '../../../api/errors.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { today } from '../../../lib/dates.ts'
import { joinWords } from '../../../lib/joinWords.ts'
import type { Journal } from '../../../sync/record/journal.ts'
import { useDraft } from '../../../ui/useDraft.ts'
import { useMe } from '../../../ui/useMe.ts'
import { dateFaultOf, rememberDetails, wordsOfDetails } from '../details/changes.ts'
import { usePaperLang } from '../details/usePaperLang.ts'
import { detailWords } from '../messages/details.ts'
import { wordsOfTally } from '../tallyDraft.ts'
import { motionDraftOf, type DraftSources, type MotionDraft } from './motionDraft.ts'
import type { Prefill } from './usePrefill.ts'

type Edits = Partial<MotionDraft>
type Options = Omit<Prefill, 'reload'> & { isHeld: boolean; isInRoom: boolean }
type Form = {
  draft: MotionDraft
  change: (fields: Edits) => void
  /** Stores the details, then runs `send`. Once that succeeds, the form's other fields are forgotten. */
  finish: (send: () => Promise<void>) => Promise<void>
  /** Keeps the count from being offered as unsaved words once the form has closed. */
  cancel: () => void
}

/** A round's own choices, kept while the chair leaves to answer a comment or fix the text. */
const unfinished = new WeakMap<Journal, Edits>()

/** The form's state. However the form is left, the meeting's details go into the record. */
export function useMotionDraft(journal: Journal, { members, earlier, isHeld, isInRoom }: Options): Form {
  const { user } = useMe()
  const lang = usePaperLang()
  const [kept] = useState(() => unfinished.get(journal))
  const state = useSyncExternalStore(journal.state.subscribe, journal.state.get)
  const typed = useDraft<Edits>(journal, {
    name: isHeld ? 'held meeting' : 'motion',
    label: useMessages(detailWords).title,
    initial: {},
    words: (fields) => joinWords(wordsOfDetails(fields), wordsOfTally(fields.tally ?? {})),
    basis: (fields) => [state.rounds.length, Object.entries(state.meeting).filter(([key]) => key in fields)],
  })
  const edits = typed.value
  const waiting = useSyncExternalStore(journal.waiting.subscribe, journal.waiting.get)
  const attempts = waiting.flatMap(({ body, refused }) => (refused && opensRound(body) ? [body] : []))
  // Sending changes the record and the outbox, which must not change the form.
  const [frozen, setFrozen] = useState<Pick<DraftSources, 'state' | 'refused'> | null>(null)
  const record = frozen ?? { state, refused: attempts.at(-1) }
  const hasColleagues = members.some(({ id, joinedAt }) => id !== user.id && joinedAt !== null)
  const fallback: MeetingMethod = hasColleagues ? 'named' : isInRoom ? 'paper' : 'held'
  // Derived on every render: the record, the members and the earlier meeting may arrive after the form opens.
  const draft = motionDraftOf({
    ...record,
    earlier,
    edits: { ...kept, ...edits },
    isHeld,
    isInRoom,
    fallback,
    today: today(),
    lang,
  })
  const isCancelled = useRef(false)
  const leave = useEffectEvent(() => {
    if (Object.keys(edits).length > 0) rememberDetails(journal, draft)
    // The count is the only typed part that the record does not take.
    typed.update(({ tally }) => (tally === undefined || isCancelled.current ? {} : { tally }))
  })
  useEffect(() => () => leave(), [])
  return {
    draft,
    change(fields) {
      const { tellers, opensAt, closesAt } = { ...draft, ...fields }
      unfinished.set(journal, { tellers, opensAt, closesAt })
      typed.set({ ...edits, ...fields })
    },
    async finish(send) {
      // An online vote's form shows no date.
      const fault = draft.method === 'named' ? null : dateFaultOf(journal, draft)
      if (fault !== null) throw new ResponseError(fault)
      setFrozen(record)
      // Restored edits would otherwise leave the form when the record takes them.
      typed.set(edits)
      rememberDetails(journal, draft)
      await send()
      unfinished.delete(journal)
      typed.discard()
    },
    cancel() {
      isCancelled.current = true
    },
  }
}
