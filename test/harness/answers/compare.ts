import { diffArrays } from 'diff'
import { withoutAddedColumns } from './columns.ts'

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

const shown = (value: unknown): string => JSON.stringify(value) ?? 'missing'

function lineDifferences(was: string, now: string, path: string): string[] {
  return diffArrays(was.split('\n'), now.split('\n')).flatMap(({ added, removed, value }) =>
    added || removed ? value.map((line) => `${path}: ${added ? '+' : '-'} ${line}`) : [],
  )
}

const isSame = (a: unknown, b: unknown): boolean => differences(a, b, '').length === 0

/** The elements that are gone or new, if the lengths differ. */
function listDifferences(was: unknown[], now: unknown[], path: string): string[] {
  if (was.length === now.length)
    return was.flatMap((value, index) => differences(value, now[index], `${path}[${index}]`))
  return diffArrays(was, now, { comparator: isSame }).flatMap(({ added, removed, value }) =>
    added || removed ? value.map((element) => `${path}: ${added ? '+' : '-'} ${shown(element)}`) : [],
  )
}

/** One line for each difference. A field or a last column that only `now` has is none. */
export function differences(was: unknown, now: unknown, path: string): string[] {
  if (was === now) return []
  if (isObject(was) && isObject(now))
    return Object.entries(was).flatMap(([key, value]) => differences(value, now[key], `${path}.${key}`))
  if (Array.isArray(was) && Array.isArray(now)) return listDifferences(was, now, path)
  if (typeof was === 'string' && typeof now === 'string' && `${was}${now}`.includes('\n'))
    return lineDifferences(was, withoutAddedColumns(was, now), path)
  return [`${path}: ${shown(was)} → ${shown(now)}`]
}
