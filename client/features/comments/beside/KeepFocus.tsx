import { Component, type ReactNode } from 'react'

type Props = { layout: string; children: ReactNode }

/** A control of the chosen card, by its turn among those with its tag, and a text area's selection. */
type Focus = {
  tag: string
  index: number
  selection: Parameters<HTMLTextAreaElement['setSelectionRange']> | null
}

const controls = (tag: string): HTMLElement[] => [
  ...document.querySelectorAll<HTMLElement>(`.comments-beside [data-chosen="true"] ${tag}`),
]

/**
 * The margin and the sheet each draw the chosen card anew. This carries the focus and the cursor from one to the
 * other. It is a class because no hook runs before React removes the old card.
 */
export class KeepFocus extends Component<Props> {
  override getSnapshotBeforeUpdate({ layout }: Props): Focus | null {
    const focused = document.activeElement
    if (layout === this.props.layout || !(focused instanceof HTMLElement)) return null
    return {
      tag: focused.localName,
      index: controls(focused.localName).indexOf(focused),
      selection:
        focused instanceof HTMLTextAreaElement
          ? [focused.selectionStart, focused.selectionEnd, focused.selectionDirection]
          : null,
    }
  }

  override componentDidUpdate(_props: Props, _state: unknown, focus: Focus | null): void {
    const control = focus && controls(focus.tag)[focus.index]
    if (control instanceof HTMLTextAreaElement && focus?.selection)
      control.setSelectionRange(...focus.selection)
    control?.focus()
  }

  override render(): ReactNode {
    return this.props.children
  }
}
