/** Private API: uses `Awareness.states` and y-tiptap's `lastSelection` field. */
import { Awareness } from 'y-protocols/awareness'

const ALONE_MS = 3_000

/** Each move of the cursor costs a message and a redraw of all cursors. With no colleague there, moves are batched. */
export class Presence extends Awareness {
  private timer: ReturnType<typeof setTimeout> | undefined

  /** y-tiptap sets the cursor together with a copy that outlives the focus. Nothing reads that, so it is not sent. */
  override setLocalState(state: Record<string, unknown> | null): void {
    if (state !== null && 'lastSelection' in state) this.setLocalStateField('cursor', state['cursor'])
    else super.setLocalState(state)
  }

  override setLocalStateField(field: string, value: unknown): void {
    const state = this.getLocalState()
    if (field !== 'cursor' || state === null || this.states.size > 1)
      return super.setLocalStateField(field, value)
    this.states.set(this.clientID, { ...state, cursor: value })
    this.timer ??= setTimeout(() => {
      this.timer = undefined
      if (this.getLocalState() !== null) this.setLocalState(this.getLocalState())
    }, ALONE_MS)
  }

  override destroy(): void {
    clearTimeout(this.timer)
    super.destroy()
  }
}
