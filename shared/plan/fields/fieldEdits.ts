/** The edits that add a labelled field to a text, or change one. */
import {
  deletion,
  type FieldTextEdit,
  endOfWords,
  FIELD_NAMES,
  type FieldName,
  fieldsIn,
  type LabelledField,
  type FieldScope,
} from './fields.ts'

/** The edit that adds a field in its place among `fields` or, if there are none, in a new tail at `end`. */
export function fieldInsertion(
  fields: readonly LabelledField[],
  end: number,
  { name, label, value }: { name: FieldName; label: string; value: string },
): FieldTextEdit {
  const insertion = (at: number, words: string): FieldTextEdit => ({ from: at, to: at, text: value && words })
  const isChinese = /\p{Script=Han}/u.test(label)
  const separator = isChinese ? '；' : '; '
  const next = fields.find((field) => FIELD_NAMES.indexOf(field.name) > FIELD_NAMES.indexOf(name))
  if (next !== undefined) return insertion(next.start, label + value + separator)
  const last = fields.at(-1)
  if (last !== undefined) return insertion(last.to, separator + label + value)
  return insertion(end, isChinese ? `（${label}${value}）` : ` (${label}${value})`)
}

export type FieldId = { name: FieldName; scope?: FieldScope | undefined }

/** Tells a goal's budget from that of the task in the same words. */
export const fieldKey = ({ name, scope }: FieldId): string =>
  scope ? `${name} ${scope.kind} ${scope.nth}` : name

/** The edit that sets a field's value: in its place, in the tail that the text has, or in a new one. '' removes it. */
export function fieldEdit(
  text: string,
  name: FieldName,
  label: string,
  value: string,
  scope?: FieldScope,
): FieldTextEdit {
  const fields = fieldsIn(text)
  const own = fields.find((field) => fieldKey(field) === fieldKey({ name, scope }))
  if (own === undefined) return fieldInsertion(fields, endOfWords(text), { name, label, value })
  return value === '' ? deletion(text, own.start, own.to) : { from: own.from, to: own.to, text: value }
}
