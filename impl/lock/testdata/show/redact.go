package main

import "github.com/lockstep-sim/lockstep/impl/lock"

func init() { redact = lock.Redact }
