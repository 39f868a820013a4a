import type { Editor } from '@tiptap/core'
import { type ReactNode, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react'
import type { Commenting } from '../../../editor/comments/commenting.ts'
import { pointedThread } from '../../../editor/comments/pointing.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { type Drawn, MarginLayout } from './marginLayout.ts'
import { besideWords } from './messages.ts'
import type { Card } from './useCards.ts'

type Props = {
  editor: Editor
  commenting: Commenting
  cards: readonly Card[]
  chosen: Card | undefined
  render: (card: Card) => ReactNode
}

/** The card of the passage under the pointer. A click on other words puts the chosen card back. */
function usePointedPassage({ editor, commenting, cards }: Props): string | null {
  const [pointed, setPointed] = useState<string | null>(null)
  const cardAt = useEffectEvent((event: MouseEvent): string | null => {
    const element = event.target instanceof Element ? event.target : null
    const month = element?.closest('.month-heading')
    const block = (month?.nextElementSibling ?? element?.closest('[data-id]'))?.getAttribute('data-id')
    const isAboutBlock = ({ place, conflict }: Card): boolean =>
      place !== undefined &&
      place.block === block &&
      (month ? place.kind === 'month' : place.kind === 'section' || conflict !== undefined)
    return pointedThread(editor.view, commenting, event) ?? cards.find(isAboutBlock)?.id ?? null
  })
  useEffect(() => {
    if (editor.isDestroyed) return undefined
    const { dom } = editor.view
    const listening = new AbortController()
    const { signal } = listening
    const onClick = (event: MouseEvent): void => {
      const isButton = event.target instanceof Element && event.target.closest('button') !== null
      if (isButton || cardAt(event) !== null || getSelection()?.isCollapsed === false) return
      commenting.close()
    }
    dom.addEventListener('mousemove', (event) => setPointed(cardAt(event)), { signal })
    dom.addEventListener('mouseleave', () => setPointed(null), { signal })
    // Captured, because opening a thread redraws the words that were clicked.
    dom.addEventListener('click', onClick, { signal, capture: true })
    return () => listening.abort()
  }, [editor, commenting])
  return pointed
}

/** The cards to the right of the sheet, each level with its passage. */
export function Margin(props: Props) {
  const { editor, commenting, cards, chosen, render } = props
  const words = useMessages(besideWords)
  const layer = useRef<HTMLElement>(null)
  const layout = useRef<MarginLayout>(null)
  const [drawn, setDrawn] = useState<Drawn>(new Map())
  const pointed = usePointedPassage(props)
  useLayoutEffect(() => {
    if (layer.current === null || editor.isDestroyed) return undefined
    const created = new MarginLayout(editor, layer.current, setDrawn)
    layout.current = created
    return () => {
      created.destroy()
      commenting.pointed.set(null)
    }
  }, [editor, commenting])
  useLayoutEffect(() => layout.current?.update(cards, chosen?.id ?? null))

  const choose = ({ id }: Card): void => {
    if (id !== chosen?.id) commenting.open(id, 'scroll')
  }
  return (
    <section
      ref={layer}
      className="compact comments comments-beside comment-margin"
      aria-label={words.margin}
    >
      {cards
        .filter((card) => card === chosen || drawn.has(card.id))
        .map((card) => {
          const folded = drawn.get(card.id) ?? []
          return (
            <div
              key={card.id}
              data-card={card.id}
              data-chosen={card === chosen}
              data-pointed={pointed !== null && (card.id === pointed || folded.includes(pointed))}
            >
              <div
                onClickCapture={() => choose(card)}
                // The focus that a click brings would move the card before the click ends.
                onFocus={({ target }) => target.matches(':focus-visible') && choose(card)}
                onMouseMove={() => commenting.pointed.set(card.isOpen ? null : card.id)}
                onMouseLeave={() => commenting.pointed.set(null)}
              >
                {render(card)}
              </div>
              {folded.length > 0 && (
                <Button
                  variant="quiet"
                  small
                  className="comment-margin-more"
                  onClick={() => {
                    const next = cards.find(({ id }) => id === folded[0])?.id
                    if (next !== undefined) commenting.open(next)
                  }}
                >
                  {words.more(folded.length)}
                </Button>
              )}
            </div>
          )
        })}
    </section>
  )
}
