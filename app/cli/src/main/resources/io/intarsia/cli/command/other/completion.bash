# Bash completion for intarsia. The program reads the command line and prints "files" or "words",
# followed by the candidates. The shell never evaluates them.
_complete_intarsia() {
  local program=${1:-intarsia} line=${COMP_LINE:0:COMP_POINT} answer
  program=${program/#\~\//$HOME/}
  type -P -- "$program" >/dev/null || program=intarsia
  mapfile -t answer < <(INTARSIA_COMPLETE=$line INTARSIA_COMPLETE_END=$2 \
    command "$program" completion bash </dev/null 2>/dev/null)
  COMPREPLY=()
  case ${answer[0]-} in
  words) compopt +o default 2>/dev/null ;;
  files) ;;
  *) return 0 ;;
  esac
  COMPREPLY=("${answer[@]:1}")
  [[ ${COMPREPLY[0]-} != */ ]] || compopt -o nospace 2>/dev/null
  return 0
}
complete -o default -F _complete_intarsia intarsia
