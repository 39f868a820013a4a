/** A path names fields of an event's body, such as `content.note`. `*` stands for every entry of a list. */
import type { Attachment } from '#shared/plan/files/file.ts'

const isContainer = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null

const valuesAt = (body: unknown, path: string): unknown[] =>
  path
    .split('.')
    .reduce<unknown[]>(
      (values, key) =>
        values.filter(isContainer).flatMap((value) => (key === '*' ? Object.values(value) : [value[key]])),
      [body],
    )

const stringsIn = (value: unknown): string[] =>
  isContainer(value) ? Object.values(value).flatMap(stringsIn) : typeof value === 'string' ? [value] : []

export const textsAt = (body: unknown, path: string): string[] =>
  stringsIn(valuesAt(body, path)).filter((text) => text !== '')

export const filesAt = (body: unknown, path: string | undefined): Attachment[] =>
  path === undefined ? [] : (valuesAt(body, path).filter(Array.isArray).flat() as Attachment[])

/** A copy of `body` with the existing values at `path` changed. */
export function changeAt(body: unknown, path: string, change: (value: unknown) => unknown): unknown {
  if (!isContainer(body)) return body
  const [key, ...rest] = path.split('.')
  const entries = Object.entries(body).map(([name, value]): [string, unknown] => {
    if ((key !== '*' && key !== name) || value === undefined) return [name, value]
    return [name, rest.length === 0 ? change(value) : changeAt(value, rest.join('.'), change)]
  })
  return Array.isArray(body) ? entries.map(([, value]) => value) : Object.fromEntries(entries)
}
