import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'
import { editorWords } from '../messages/editor.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planStoreOf, usePlanSelector } from '../readings/planStore.ts'
import { useActiveSection } from './useActiveSection.ts'
import './outline.css'

type OutlineProps = { editor: Editor | null; onGo: (block: BlockId) => void }

/** Navigation by section. */
export function Outline({ editor, onGo }: OutlineProps) {
  const words = useMessages(editorWords)
  // The plan is new after each word; its outline rarely is.
  usePlanSelector(editor, ({ plan: { lang, sections } }) =>
    JSON.stringify([lang, sections.map(({ block, heading, level }) => [block, heading, level])]),
  )
  const plan = planStoreOf(editor).get()?.plan ?? null
  const active = useActiveSection(editor, plan)
  if (plan === null) return null
  return (
    <nav className="outline" aria-label={words.outline}>
      {plan.sections.length === 0 && <p className="outline-empty">{words.outlineEmpty}</p>}
      <ol lang={plan.lang}>
        {plan.sections.map(({ block, heading, level }) => (
          <li key={block}>
            <button
              type="button"
              className={`outline-item outline-level-${level}`}
              aria-current={block === active ? 'location' : undefined}
              onClick={() => onGo(block)}
            >
              <span>{heading}</span>
            </button>
          </li>
        ))}
      </ol>
    </nav>
  )
}
