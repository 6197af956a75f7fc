# shellcheck shell=bash
# Sourced by the scripts that run the program, which INTARSIA_COMMAND may name.
command=$(readlink -f "${INTARSIA_COMMAND:-${here:?}/../../intarsia}")
export PATH=$PATH:/usr/sbin:/sbin

intarsia() { "$command" "$@"; }
boot() { intarsia run --no-network --memory 1GiB --timeout 30m "$@"; }
