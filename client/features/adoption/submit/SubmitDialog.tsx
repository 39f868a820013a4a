import { useState, useSyncExternalStore } from 'react'
import { opensRound } from '../../../../shared/adoption/events.ts'
import { freeze } from '../../../../shared/adoption/freeze.ts'
import { PRESETS } from '../../../../shared/adoption/presets.ts'
import { Rule } from '../../../../shared/adoption/rule.ts'
import type { Finding } from '../../../../shared/plan/check.ts'
import { freezeBlocker } from '../../../../shared/record/rounds.ts'
import { frontOf } from '../../../../shared/text/fromDoc.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { refusals } from '../../../i18n/refusals.ts'
import { stepWords } from '../messages/steps.ts'
import { summaryWords } from '../../summary/messages.ts'
import { voteFormWords } from '../messages/voteForm.ts'
import { usePlanLang } from '../../../ui/planLang.ts'
import { Consequence } from '../Arithmetic.tsx'
import { today } from '../../../lib/dates.ts'
import { sendStep } from '../sendStep.ts'
import { StepButton } from '../StepButton.tsx'
import type { PlanProps, Step } from '../steps.ts'
import { previewResult } from '../tallyDraft.ts'
import { useMe } from '../../../ui/useMe.ts'
import { Button } from '../../../ui/Button.tsx'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { Checkbox } from '../../../ui/Field.tsx'
import type { Me } from '../../../../shared/wire/api.ts'
import { draftOfEvent, draftOfTerms, eventOfDraft, type MotionDraft } from './motionDraft.ts'
import { MotionFields } from './MotionFields.tsx'
import { OpenFindings, WritersSync } from './Readiness.tsx'
import type { Prefill } from './usePrefill.ts'

type Props = PlanProps &
  Prefill & {
    findings: readonly Finding[]
    onStep: (step: Step) => void
    onCheck: () => void
    onAdopted: () => void
    onClose: () => void
  }

/** What the chair typed, kept while the chair leaves to answer a comment or check the text. */
const unfinished = new WeakMap<PlanProps['session']['journal'], Partial<MotionDraft>>()

/** Recomputed on every render: the rule that adopted an amendment's original may arrive after the form opens. */
function defaultDraft(me: Me, { session: { journal }, amended }: Props, meeting: string): MotionDraft {
  const previous = journal.state.get().rounds.at(-1) ?? amended
  const refused = journal.waiting
    .get()
    .flatMap(({ body, refused }) => (refused && opensRound(body) ? [body] : []))
    .at(-1)
  return {
    mode: 'held',
    meeting,
    rule: PRESETS.committee.rule,
    tellers: new Set(),
    opensAt: '',
    closesAt: '',
    tally: { date: today(), presider: me.user.name },
    ...(previous && draftOfTerms(previous)),
    ...(refused && draftOfEvent(refused)),
  }
}

/** 提交表决: records a meeting that has decided, or freezes the text for a vote. */
export function SubmitDialog(props: Props) {
  const me = useMe()
  const { session, members, findings, onStep, onCheck, onAdopted, onClose } = props
  const { journal, facts, doc } = session
  const words = useMessages(voteFormWords)
  const steps = useMessages(stepWords)
  const { closesYear } = useMessages(summaryWords)
  const sentences = useMessages(refusals)
  const connected = useSyncExternalStore(facts.subscribe, () => facts.get().connected)
  const blocker = useSyncExternalStore(journal.state.subscribe, () => freezeBlocker(journal.state.get()))
  // The name is printed under the plan's title, so it takes the plan's language.
  const lang = usePlanLang()
  const { defaultMeeting } = lang ? voteFormWords[lang] : words
  const [edits, setEdits] = useState(() => unfinished.get(journal))
  const draft = { ...defaultDraft(me, props, defaultMeeting(me.committee.name)), ...edits }
  // The chair submits the text seen on opening the form, or accepts a later one explicitly.
  const [seen, setSeen] = useState(() => freeze(doc).fingerprint)
  const [changed, setChanged] = useState<'unseen' | 'accepted' | null>(null)

  const event = eventOfDraft(draft, members, seen)
  const result = 'tally' in event ? previewResult(event.rule, event.eligible, event.tally) : undefined
  const isNamed = draft.mode === 'named'
  const problem =
    (!Rule.safeParse(draft.rule).success && words.ruleInvalid) ||
    (isNamed && draft.rule.secret && words.secretOnline) ||
    (isNamed && event.eligible === 0 && words.rosterEmpty)

  const change = (fields: Partial<MotionDraft>): void => {
    unfinished.set(journal, { ...edits, ...fields })
    setEdits({ ...edits, ...fields })
  }
  const run = async (): Promise<void> => {
    const { fingerprint } = freeze(doc)
    if (fingerprint !== seen) {
      setSeen(fingerprint)
      setChanged('unseen')
      return
    }
    await sendStep(me, session, event)
    unfinished.delete(journal)
    if (result?.outcome === 'adopted') onAdopted()
    else onClose()
  }
  const fails = result && result.outcome !== 'adopted'
  const label = draft.mode === 'held' ? (fails ? words.recordFailure : words.adopt) : words.open
  const disabled = blocker !== null || problem !== false || result === null || changed === 'unseen'
  const footer = (
    <>
      {!disabled && <Consequence result={result} />}
      {problem && (
        <p className="error-note" role="alert">
          {problem}
        </p>
      )}
      {blocker !== null && (
        <p className="error-note row" role="alert">
          {sentences[blocker]}
          {blocker === 'comments-unanswered' ? (
            <StepButton step="answer" onStep={onStep} />
          ) : (
            <Button onClick={onCheck}>{words.settle}</Button>
          )}
        </p>
      )}
      {changed !== null && (
        <p className="warning-note row" role="alert">
          {words.textChanged}
          <Checkbox
            label={words.acceptChanges}
            checked={changed === 'accepted'}
            onChange={(checked) => setChanged(checked ? 'accepted' : 'unseen')}
          />
        </p>
      )}
    </>
  )
  return (
    <FormDialog title={steps.submit} footer={footer} action={{ label, run, disabled }} onClose={onClose}>
      <p className="soft row">
        {words.consultHint}
        {journal.state.get().stage !== 'consultation' && (
          <StepButton step="consult" variant="link" onStep={onStep} />
        )}
        <StepButton step="papers" variant="link" onStep={onStep} />
      </p>
      {frontOf(doc).summary?.kind === 'year-end' && <p className="warning-note">{closesYear}</p>}
      {!connected && <p className="warning-note">{words.offline}</p>}
      <MotionFields draft={draft} members={members} chair={me.user.id} onChange={change}>
        <OpenFindings findings={findings} onShow={onCheck} />
        <WritersSync session={session} />
      </MotionFields>
    </FormDialog>
  )
}
