/** What the reader doubts or left unread, for programs and 检查. */
export { type Passage, passageOf } from './gaps/gap.ts'
export { gapsOf } from './gaps/gaps.ts'
export { questionText } from './questionText.ts'
export { type EntryQuestion, entryQuestions, fieldsOf, questionsOf } from './questions.ts'
export { summarise, type Summary } from './summarise.ts'
