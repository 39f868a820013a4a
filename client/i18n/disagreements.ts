import { messages } from './messages.ts'

/** How the text disagrees with the answer to a suggestion, for its card and the last look. */
export const disagreementWords = messages({
  'zh-Hans': {
    lacks: (answer: string) => `答复是“${answer}”，但正文里没有建议的写法。`,
    has: (answer: string) => `答复是“${answer}”，但正文仍是建议的写法。`,
    'not-restored': (answer: string) => `答复是“${answer}”，但这里后来又改过，没能改回原文。`,
  },
  en: {
    lacks: (answer) => `The answer is “${answer}”, but the text does not have the suggested wording.`,
    has: (answer) => `The answer is “${answer}”, but the text has the suggested wording.`,
    'not-restored': (answer) =>
      `The answer is “${answer}”, but the wording could not be taken back, because it was edited since.`,
  },
})
