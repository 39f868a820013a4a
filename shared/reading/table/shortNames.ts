/** Which owners' names may be short for others. */
import { MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import { addTo } from '#shared/text/merge/node.ts'
import { toSimplified } from '../reader/text.ts'

/** What colleagues put around a surname or a given name. */
const ADDRESS =
  /^(?:[小老阿](?=.$)|(?:mr|mrs|ms|miss|dr)\b\.?)|(?:老师|副?主席|主任|委员|理事长|会计|师傅|[姐哥工])$/gu

/** `written` is simplified and in lower case, and `short` also lacks a form of address. */
type Name = { name: string; written: string; short: string; isHan: boolean }

function parseName(name: string): Name {
  const written = toSimplified(name).toLowerCase()
  const short = written.replace(ADDRESS, '').trim()
  return { name, written, short, isHan: /\p{Script=Han}/u.test(short) }
}

const joined = (text: string): string => text.replace(/\s/gu, '')
const wordsOf = (text: string): string[] => text.match(/[^\s.]+/gu) ?? []

/** Tom and T. Baker for Tom Baker, 小王 and 王老师 for 王芳. Ann is not short for Joanna. */
function isShortFor({ name, written, short, isHan }: Name, { name: other, written: long }: Name): boolean {
  if (name === other || (long !== written && long.search(ADDRESS) >= 0)) return false
  if (isHan) return joined(long).startsWith(joined(short)) || joined(long).endsWith(joined(short))
  const [own, words] = [wordsOf(short), wordsOf(long)]
  return own.every((word) => words.some((one) => one === word || (own.length > 1 && word === one[0])))
}

/** All that a shorter name could have of this one: its starts, its ends, its words and their initials. */
function keysOf({ written }: Name): Set<string> {
  const whole = joined(written)
  const keys = new Set(wordsOf(written).flatMap((word) => [word, word.charAt(0)]))
  for (let length = 1; length <= Math.min(whole.length, MAX_NAME_LENGTH); length++)
    keys.add(whole.slice(0, length)).add(whole.slice(-length))
  return keys
}

/** For each name, those that it may be short for, in the given order. An index spares comparing every pair. */
export function fullerNames(names: readonly string[]): Map<string, Set<string>> {
  const parsed = names.map(parseName)
  const index = new Map<string, Name[]>()
  for (const name of parsed) for (const key of keysOf(name)) addTo(index, key, name)
  const candidatesOf = ({ short, isHan }: Name): Name[] => {
    const lists = (isHan ? [joined(short)] : wordsOf(short)).map((key) => index.get(key) ?? [])
    return lists.toSorted((a, b) => a.length - b.length)[0] ?? []
  }
  return new Map(
    parsed.map((own) => [
      own.name,
      new Set(candidatesOf(own).flatMap((other) => (isShortFor(own, other) ? other.name : []))),
    ]),
  )
}
