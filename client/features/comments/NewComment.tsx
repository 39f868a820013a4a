import { useEffect, useId, useSyncExternalStore } from 'react'
import { MAX_COMMENT_LENGTH } from '#shared/plan/validation/limits.ts'
import { defaultAudience } from '#shared/record/permissions.ts'
import { canSuggestOn } from '#shared/record/threads.ts'
import { audienceFields } from '#shared/record/visibility.ts'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { shownWording } from '#shared/text/suggestion.ts'
import { basedOn } from '#shared/text/merge/applying/wording.ts'
import { anchorOnPart } from '../../editor/comments/beginComment.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { changedWording, type NewKey } from '../../editor/comments/newComments.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Checkbox } from '../../ui/Field.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { Redline } from '../../ui/Redline.tsx'
import { SelectField } from '../../ui/Select.tsx'
import { AudienceChoice } from '../../ui/ThreadAudience.tsx'
import { CommentForm } from './CommentForm.tsx'
import { commentWords } from './messages.ts'
import { groupsOf, groupTargetedAt, type TypedText } from './threadGroups.ts'
import type { Rights } from './useRights.ts'

type SuggestionFieldProps = {
  anchor: Anchor
  value: string | undefined
  onChange: (wording: string | undefined) => void
}

/** Turns a new comment into a suggested wording, with a preview. */
function SuggestionField({ anchor, value, onChange }: SuggestionFieldProps) {
  const { quote } = anchor
  const words = useMessages(commentWords)
  const id = useId()
  return (
    <>
      <Checkbox
        label={words.suggest}
        checked={value !== undefined}
        onChange={(checked) => onChange(checked ? quote : undefined)}
      />
      {value !== undefined && (
        <>
          <label htmlFor={id}>{words.changeTo}</label>
          <textarea
            id={id}
            rows={2}
            maxLength={MAX_COMMENT_LENGTH}
            value={value}
            placeholder={words.suggestDelete}
            onChange={({ target }) => onChange(target.value.replaceAll('\n', ''))}
          />
          {value === quote ? (
            <span className="soft">{words.suggestHint}</span>
          ) : (
            <Redline {...shownWording(anchor, value)} />
          )}
        </>
      )}
    </>
  )
}

type NewCommentProps = {
  draftKey: NewKey
  commenting: Commenting
  text: TypedText
  rights: Rights
  /** Takes the focus when this changes. */
  focus: number | null
}

type PlaceFieldProps = Pick<NewCommentProps, 'commenting' | 'text'> & {
  anchor: Anchor
  place: ResolvedAnchor | undefined
  onMove: (anchor: Anchor) => void
}

/** The choice that leaves a comment where it is. */
const OWN = 'own'

/** Says what the comment is about, and offers the whole text, each section and each month instead. */
function PlaceField({ commenting, text, anchor, place, onMove }: PlaceFieldProps) {
  const words = useMessages(commentWords)
  const lang = usePlanLang()
  const { whole, sections } = groupsOf(text)
  const parts = [
    ...(whole ? [{ value: whole.key, label: words.whole }] : []),
    ...sections.map(({ key, heading }) => ({ value: key, label: heading, lang })),
  ]
  const choose = (key: string): void => {
    const chosen = [whole, ...sections].find((group) => group?.key === key)
    const next = chosen && anchorOnPart(commenting.doc, chosen)
    if (next) onMove(next)
  }
  const part = groupTargetedAt(text, place)
  const isOnWords = anchor.from !== null
  const own = isOnWords ? { value: OWN, label: words.quoted } : { value: OWN, label: anchor.quote, lang }
  const isGone = isOnWords ? place?.kind === 'orphan' : place !== undefined && part === undefined
  return (
    <>
      <SelectField
        label={words.chooseSection}
        options={part ? parts : [own, ...parts]}
        value={part?.key ?? OWN}
        onChange={choose}
      />
      {isGone && (
        <p className="warning-note" role="alert">
          {isOnWords ? words.gone : words.sectionGone}
        </p>
      )}
      {isOnWords && (
        <blockquote className="clamp thread-quote" lang={lang}>
          {anchor.quote}
        </blockquote>
      )}
    </>
  )
}

/** The form for a new comment, while one is being written. */
export function NewComment({ draftKey, commenting, text, rights, focus }: NewCommentProps) {
  const words = useMessages(commentWords)
  const { journal } = commenting

  const drafts = useSyncExternalStore(journal.drafts.subscribe, journal.drafts.get)
  const draft = drafts.get(draftKey)
  const place = useSyncExternalStore(commenting.places.subscribe, () => commenting.places.get().get(draftKey))
  const isProjected = useSyncExternalStore(journal.isProjected.subscribe, journal.isProjected.get)
  const audience = draft?.audience ?? defaultAudience(rights.role, rights.stage)
  // From now on a change of stage leaves it as shown.
  useEffect(() => {
    if (draft !== undefined && draft.audience === undefined) journal.keepDraft({ ...draft, audience })
  }, [journal, draft, audience])
  if (!draft?.anchor) return null
  if (isProjected) return <p className="soft">{words.projected}</p>
  const { anchor } = draft
  const suggestion = canSuggestOn(anchor) ? changedWording(draft) : undefined
  const onMove = (next: Anchor): void => {
    // A section takes no wording, so the wording joins the comment.
    const lines = [suggestion, draft.text].filter(Boolean)
    journal.keepDraft({ ...draft, anchor: next, text: lines.join('\n'), suggestion: undefined })
    commenting.open(draftKey)
  }
  const part = groupTargetedAt(text, place)
  return (
    <section className="box padded comments-new" aria-label={words.newComment}>
      <PlaceField {...{ commenting, text, anchor, place, onMove }} />
      <CommentForm
        journal={journal}
        draftKey={draftKey}
        audience={audience}
        audienceChoice={
          <AudienceChoice
            role={rights.role}
            stage={rights.stage}
            value={audience}
            onChange={(next) => journal.keepDraft({ ...draft, audience: next })}
          />
        }
        label={words.yourWords}
        send={words.send}
        obstacle={rights.comment ? null : 'closed'}
        canSend={suggestion !== undefined || draft.text.trim() !== ''}
        onSend={(content) =>
          commenting.open(
            journal.propose({
              kind: 'comment',
              // A colleague may have renamed, changed or moved the section meanwhile.
              anchor: (part && anchorOnPart(commenting.doc, part)) ?? anchor,
              ...content,
              ...audienceFields(audience),
              ...(suggestion !== undefined && { suggestion, ...basedOn(commenting.doc, anchor) }),
            }),
            'focus',
          )
        }
        onCancel={commenting.close}
        focus={focus}
      >
        {canSuggestOn(anchor) && (
          <SuggestionField
            anchor={anchor}
            value={draft.suggestion}
            onChange={(wording) => {
              journal.keepDraft({ ...draft, suggestion: wording })
              // The second field may push the buttons off the screen.
              if (draft.suggestion === undefined) commenting.reveal.set('scroll')
            }}
          />
        )}
      </CommentForm>
    </section>
  )
}
