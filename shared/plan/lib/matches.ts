/** `matchAll` copies its pattern on each call, which for a long one takes longer than the search. `global` must not match ''. */
export function allMatches(text: string, global: RegExp): RegExpExecArray[] {
  const matches: RegExpExecArray[] = []
  global.lastIndex = 0
  for (let match = global.exec(text); match !== null; match = global.exec(text)) matches.push(match)
  return matches
}
