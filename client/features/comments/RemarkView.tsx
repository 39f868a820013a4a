import { Fragment, type RefObject, useState } from 'react'
import type { ThreadAudience } from '#shared/record/roles.ts'
import type { Remark } from '#shared/record/threads.ts'
import { commonWords } from '../../i18n/common.ts'
import { commentWords } from './messages.ts'
import { currentLanguage, localeOf } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { editKey } from '../../sync/record/recordStore.ts'
import { erasureWords } from '../erasure/messages.ts'
import { CommentForm } from './CommentForm.tsx'
import { splitMentions } from '#shared/record/consultation/mentions.ts'
import type { Names } from './mentions.ts'
import { formatRelativeTime } from './relativeTime.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'

type RemarkViewProps = {
  remark: Remark
  journal: Journal
  names: Names
  now: number
  card: RefObject<HTMLElement | null>
  /** Shows only its first lines, and no buttons. */
  isShort: boolean
  isOwn: boolean
  audience: ThreadAudience
  /** Why its author cannot edit it. */
  obstacle: 'closed' | 'resolved' | null
  mayErase: boolean
  /** Its edit form was opened or closed. */
  onEditing: (remark: Remark | null) => void
}

/** One comment or reply, which its author can edit, and its author or the chair erase. */
export function RemarkView(props: RemarkViewProps) {
  const { remark, journal, names, now, card, isShort, isOwn, obstacle, mayErase, onEditing } = props
  const { id, author, at, text, edited, word, mentions = [] } = remark
  const words = useMessages(commentWords)
  const common = useMessages(commonWords)
  const { remainsBriefly } = useMessages(erasureWords)
  const language = currentLanguage()
  const name = names.get(author) ?? words.unknown
  const key = editKey(id)
  const [editing, setEditing] = useState<'restored' | 'opened' | null>(
    journal.drafts.isBegun(key) ? 'restored' : null,
  )
  const edit = (): void => {
    journal.keepDraft({ key, text: text ?? '', anchor: null })
    setEditing('opened')
    onEditing(remark)
  }
  const close = (): void => {
    setEditing(null)
    onEditing(null)
    card.current?.focus()
  }
  const erase = (): void => {
    journal.keepDraft({ key, text: '', anchor: null })
    setEditing(null)
    onEditing(null)
    for (const { id: unsent, body } of journal.waiting.get())
      if (body.kind === 'comment-edited' && body.event === id) journal.drop(unsent)
    journal.erase(id)
  }
  const parts = splitMentions(
    text ?? words.erased,
    mentions.flatMap((user) => names.get(user) ?? []),
  )
  return (
    <div className="remark">
      <p className="row remark-head">
        <strong>{word && !word.origin ? word.author || words.wordReviewer : name}</strong>{' '}
        {at === null || edited?.at === null ? (
          <span className="panel-chip tone-warn">{words.waiting}</span>
        ) : (
          <time
            className="hint"
            dateTime={new Date(at).toISOString()}
            title={new Date(at).toLocaleString(localeOf(language))}
          >
            {formatRelativeTime(at, now, language, words.justNow)}
            {edited !== undefined && ` · ${words.edited}`}
          </time>
        )}
        {text !== null && !isShort && (
          <span className="push">
            {isOwn && obstacle === null && editing === null && (
              <Button variant="link" small onClick={edit}>
                {words.edit}
              </Button>
            )}
            {mayErase && (
              <ConfirmButton
                variant="link"
                small
                action={words.erase}
                title={words.eraseTitle}
                body={`${words.eraseBody} ${remainsBriefly}`}
                onConfirm={erase}
                focusAfter={card}
              />
            )}
          </span>
        )}
      </p>
      {word && (
        <small className="soft">{word.origin ? words.origins[word.origin] : words.importedBy(name)}</small>
      )}
      {editing !== null && !isShort ? (
        <CommentForm
          journal={journal}
          draftKey={key}
          audience={props.audience}
          label={words.kinds['comment-edited']}
          send={common.save}
          focus={editing === 'opened' ? 0 : null}
          obstacle={text === null ? 'erased' : obstacle}
          readOnly={text === null}
          onCancel={close}
          onSend={(content) => {
            if (content.text !== text) journal.propose({ kind: 'comment-edited', event: id, ...content })
            close()
          }}
        />
      ) : (
        <p className={isShort ? 'prewrap clamp remark-text' : 'prewrap remark-text'}>
          {parts.map(({ text: part, name }, index) => (
            <Fragment key={index}>
              {name !== undefined && <span className="mention">@{name}</span>}
              {name === undefined ? part : part.slice(name.length + 1)}
            </Fragment>
          ))}
        </p>
      )}
    </div>
  )
}
