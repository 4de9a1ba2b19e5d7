package etcd

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"syscall"

	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"
	"google.golang.org/grpc"
)

// Timing of the single member: the tick and the election timeout in
// milliseconds. A short election makes the start quick and [MinTTL] short.
const (
	tickMs     = 10
	electionMs = 100
)

// passwordCost is bcrypt's lowest cost. etcd's client logs in again for every stream, and
// under the race detector a login at the default cost takes longer than a short lease.
const passwordCost = 4

// portTries limits the tries of a start that finds its port taken.
const portTries = 5

// startOnFreePorts picks ports and starts on them. Another process may take a
// port in between, so it retries.
func (s *Server) startOnFreePorts(ctx context.Context) error {
	var err error
	for range portTries {
		if s.client, s.peer, err = freeURLs(); err != nil {
			return fmt.Errorf("embedded etcd: find a free port: %w", err)
		}
		s.running, err = launch(ctx, s.dir, s.client, s.peer)
		if !errors.Is(err, syscall.EADDRINUSE) {
			break
		}
	}
	if err != nil {
		return fmt.Errorf("embedded etcd: start: %w", err)
	}
	return nil
}

// freeURLs returns the addresses of one member.
func freeURLs() (client, peer url.URL, err error) {
	var urls [2]url.URL
	err = pickFree(urls[:])
	return urls[0], urls[1], err
}

// pickFree fills urls with unused loopback ports. A member has to know its ports
// beforehand, because it advertises them in its member list.
func pickFree(urls []url.URL) error {
	for i := range urls {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return err
		}
		defer l.Close()
		urls[i] = url.URL{Scheme: "http", Host: l.Addr().String()}
	}
	return nil
}

// launch starts a single member and waits until it is ready.
func launch(ctx context.Context, dir string, client, peer url.URL) (*instance, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	run, err := startMember(config(dir, client, peer))
	if err != nil {
		return nil, err
	}
	if err := run.ready(ctx); err != nil {
		run.stop()
		return nil, err
	}
	return run, nil
}

// startMember starts a member without waiting for it.
func startMember(cfg *embed.Config) (*instance, error) {
	open := newStreams()
	cfg.GRPCAdditionalServerOptions = []grpc.ServerOption{grpc.ChainStreamInterceptor(open.intercept)}
	e, err := embed.StartEtcd(cfg)
	if err != nil {
		return nil, err
	}
	return &instance{etcd: e, streams: open}, nil
}

// ready waits until the member serves clients.
func (i *instance) ready(ctx context.Context) error {
	select {
	case <-i.etcd.Server.ReadyNotify():
		return nil
	case err := <-i.etcd.Err():
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// config returns the settings of a single member.
func config(dir string, client, peer url.URL) *embed.Config {
	cfg := embed.NewConfig()
	cfg.Name = "lockstep"
	cfg.Dir = dir
	cfg.ListenClientUrls, cfg.AdvertiseClientUrls = []url.URL{client}, []url.URL{client}
	cfg.ListenPeerUrls, cfg.AdvertisePeerUrls = []url.URL{peer}, []url.URL{peer}
	cfg.InitialCluster = cfg.InitialClusterFromName(cfg.Name)
	cfg.TickMs, cfg.ElectionMs = tickMs, electionMs
	cfg.UnsafeNoFsync = true // the data does not outlive the process
	cfg.BcryptCost = passwordCost
	cfg.EnableGRPCGateway = false
	cfg.ZapLoggerBuilder = embed.NewZapLoggerBuilder(zap.NewNop())
	return cfg
}

// stop ends the streams first: etcd's own shutdown waits for them for over 5 s.
func (i *instance) stop() {
	i.streams.end()
	i.etcd.Close()
}
