import { useState, useSyncExternalStore } from 'react'
import type { BlockId } from '../../../shared/plan/ids.ts'
import type { Section } from '../../../shared/plan/plan.ts'
import { canSuggestOn } from '../../../shared/record/threads.ts'
import { anchorOnSection } from '../../../shared/text/anchors.ts'
import { type Commenting, NEW } from '../../editor/comments/commenting.ts'
import { commentWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { usePlanLang } from '../../ui/planLang.ts'
import { Button } from '../../ui/Button.tsx'
import { SelectField } from '../../ui/Select.tsx'
import { CommentForm } from './CommentForm.tsx'
import { QuotedWords } from './QuotedWords.tsx'
import { SuggestionField } from './SuggestionField.tsx'

type NewCommentProps = {
  commenting: Commenting
  sections: readonly Section[]
  /** A block's current text, quoted by a comment on a section. */
  textOf: (block: BlockId) => string
}

/** The form for a new comment, or the control that starts one on a whole section. */
export function NewComment({ commenting, sections, textOf }: NewCommentProps) {
  const words = useMessages(commentWords)
  const lang = usePlanLang()
  const { journal } = commenting

  const drafts = useSyncExternalStore(journal.drafts.subscribe, journal.drafts.get)
  const focusRequest = useSyncExternalStore(commenting.asked.subscribe, commenting.asked.get)
  const [selectedBlock, setSelectedBlock] = useState('')
  const draft = drafts.get(NEW)
  if (draft?.anchor) {
    const { anchor } = draft
    const suggestion =
      canSuggestOn(anchor) && draft.suggestion !== anchor.quote ? draft.suggestion : undefined
    const section = anchor.from === null ? sections.find(({ block }) => block === anchor.block) : undefined
    return (
      <section className="box padded comments-new" aria-label={words.newComment}>
        <blockquote className="clamp thread-quote">
          <QuotedWords quote={anchor.quote} heading={section?.heading ?? null} />
        </blockquote>
        <CommentForm
          journal={journal}
          draftKey={NEW}
          label={words.yourWords}
          send={words.send}
          canSend={suggestion !== undefined || draft.text.trim() !== ''}
          onSend={(content) =>
            commenting.active.set(
              journal.propose({
                kind: 'comment',
                anchor,
                ...content,
                ...(suggestion !== undefined && { suggestion }),
              }),
            )
          }
          onCancel={() => commenting.active.set(null)}
          focus={focusRequest}
        >
          {canSuggestOn(anchor) && (
            <SuggestionField
              quote={anchor.quote}
              value={draft.suggestion}
              onChange={(wording) => journal.keepDraft({ ...draft, suggestion: wording })}
            />
          )}
        </CommentForm>
      </section>
    )
  }
  if (sections.length === 0) return null
  const section = sections.find(({ block }) => block === selectedBlock) ?? sections[0]
  return (
    <div className="row nowrap comments-section">
      <SelectField
        className="grow"
        label={words.chooseSection}
        options={sections.map(({ block, heading }) => ({ value: block, label: heading, lang }))}
        value={section?.block ?? null}
        onChange={setSelectedBlock}
      />
      <Button
        small
        onClick={() => {
          if (section !== undefined)
            commenting.begin(anchorOnSection({ block: section.block, text: textOf(section.block) }))
        }}
      >
        {words.commentSection}
      </Button>
    </div>
  )
}
