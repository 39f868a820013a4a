/** What "Do it for me" does in a frame. It presses the controls that the step's instruction names. */
import type { VisitorAction } from './frameScript.ts'
import type { DemoStep, DemoWords } from './words.ts'

export type StepActions = Partial<Record<DemoStep, VisitorAction[]>>

const button = (label: string): VisitorAction => ({ press: 'button, label', label })

export function actionsOf({ goal, comment, labels }: DemoWords): StepActions {
  const read = [{ press: '.section-count' }, button(labels.resolve)]
  const adopt = [
    button(labels.submit),
    button(labels.held),
    button(labels.unanimous),
    { press: 'button', label: labels.look, unless: labels.adopt },
    button(labels.adopt),
  ]
  return {
    goal: [{ goal }],
    comment: [{ press: `.section-button[aria-label*="${labels.goals}"]` }, { comment }, button(labels.send)],
    readMargin: read,
    readSheet: read,
    choose: [{ press: '.conflict-marker' }, button(labels.use)],
    adopt,
    adoptNarrow: adopt,
  }
}
